# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy the site
  ansible.builtin.import_playbook: run.yml
  vars:
    lab_playbook: overlay.ovn.site
