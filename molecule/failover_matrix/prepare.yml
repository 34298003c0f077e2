# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make dnsmasq available to apt
  ansible.builtin.import_playbook: ../lab/packages.yml
  vars:
    lab_packages: [dnsmasq-base]
