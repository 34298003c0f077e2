# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy the site
  ansible.builtin.import_playbook: ../../playbooks/site.yml
