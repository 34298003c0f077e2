# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs after begin_handover.yml and the move. If the move fails, the next run cleans up. An "always" section would keep any_errors_fatal
# from stopping the play on ansible-core 2.16.
- name: Copy the NAT state of the connections that were opened meanwhile
  ansible.builtin.import_tasks: copy_nat_state.yml
  vars:
    common_phase: after

- name: Clean up after the move
  ansible.builtin.import_tasks: remove_temporary_rows.yml
