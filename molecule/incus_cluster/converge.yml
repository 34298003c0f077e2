# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy OVN without connecting Incus
  ansible.builtin.import_playbook: ../../playbooks/site.yml
