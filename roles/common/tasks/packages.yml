# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_packages: the packages to install. common_start: whether they may start their services, as those of Debian do.
- name: Install missing packages
  overlay.ovn._packages:
    names: "{{ common_packages }}"
    start: "{{ common_start | default(true) }}"
