# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy OVN with BGP
  ansible.builtin.import_playbook: ../../playbooks/site.yml
