# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy OVN and provide it to Incus and LXD
  ansible.builtin.import_playbook: ../../playbooks/site.yml
