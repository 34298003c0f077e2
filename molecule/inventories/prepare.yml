# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start a DNS server for the instances
  ansible.builtin.import_playbook: ../lab/resolver.yml
