# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_packages: the packages to look for, besides those of OVN.
- name: Check which required packages are installed
  overlay.ovn._packages:
    names: "{{ common_packages | default([]) }}"
    install: false
