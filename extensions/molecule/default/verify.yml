# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Verify the lab
  ansible.builtin.import_playbook: overlay.ovn.lab.verify
