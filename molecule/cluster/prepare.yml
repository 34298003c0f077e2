# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start two more hosts
  ansible.builtin.import_playbook: ../lab/create.yml

- name: Start the instances
  ansible.builtin.import_playbook: ../lab/prepare.yml
