# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy OVN with metrics and scheduled backups
  ansible.builtin.import_playbook: ../../playbooks/site.yml
