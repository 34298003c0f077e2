# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Enter the lab
  ansible.builtin.import_playbook: overlay.ovn.lab.enter
- name: Deploy OVN
  ansible.builtin.import_playbook: overlay.ovn.site
- name: Prepare the lab for tests
  ansible.builtin.import_playbook: overlay.ovn.lab.prepare_tests
