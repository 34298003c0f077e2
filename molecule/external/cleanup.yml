# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the site
  ansible.builtin.import_playbook: ../../playbooks/teardown.yml
  vars:
    ovn_teardown_confirm: true
