# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the lab
  ansible.builtin.import_playbook: overlay.ovn.lab.create
