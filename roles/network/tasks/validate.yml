# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The same as the entry point judge.
- name: Validate the network and NIC configuration
  ansible.builtin.import_tasks: judge.yml
