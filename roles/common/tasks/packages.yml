# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_packages: the packages to install. common_start: whether they may start their services, as those of Debian do.
- name: Check which required packages are installed
  ansible.builtin.include_tasks: package_facts.yml
  # Several roles ask in one run. Unlike a fact, the registered result cannot come from the fact cache.
  when: __common_packages_seen.ansible_facts.ovn_installed_packages | default([]) is not superset(common_packages)

- name: Install missing packages
  ansible.builtin.include_tasks: install.yml
  when: __common_host.manages_packages and common_packages | difference(__common_host.installed) | length > 0
