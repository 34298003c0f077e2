# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that changes reach all chassis after the upgrade
  ansible.builtin.import_tasks: verify.yml
  vars:
    __upgrade_verified: "{{ __upgrade_plan.chassis }}"

- name: Finish the upgrade
  ansible.builtin.import_tasks: step.yml
  vars:
    __upgrade_step: finish
    __upgrade_title: Record that the upgrade is complete
