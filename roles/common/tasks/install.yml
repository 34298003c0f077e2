# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse a distribution whose packages are not known here
  ansible.builtin.assert:
    that: __common_distribution in __common_distributions
    fail_msg: >-
      These roles do not know the packages of {{ __common_distribution }}. Say in ovn_distribution which of
      {{ __common_distributions | join(', ') }} it is like, or install them yourself and set ovn_manage_packages: false. Nothing was changed
      on this host.
    quiet: true

- name: Install the packages
  ansible.builtin.apt:
    name: "{{ common_packages }}"
    state: present
    install_recommends: false
    update_cache: true
    policy_rc_d: "{{ omit if common_start | default(true) else 101 }}"
  when: __common_known.package_manager == 'apt' and not ansible_check_mode

- name: Install the packages, which start nothing
  ansible.builtin.package:
    name: "{{ common_packages }}"
    state: present
  when: __common_known.package_manager != 'apt' and not ansible_check_mode

- name: Say what a check run leaves out
  ansible.builtin.debug:
    msg: >-
      {{ common_packages | difference(__common_installed) | join(', ') }} would be installed on {{ inventory_hostname }}.
      What is done with them cannot be foreseen and is left out of this check run.
  changed_when: true
  when: ansible_check_mode
