# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Enter the lab
  ansible.builtin.import_playbook: overlay.ovn.lab.enter

- name: Run tasks that name real hosts
  ansible.builtin.import_playbook: ../../contact.yml
