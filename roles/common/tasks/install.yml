# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the distribution is supported
  ansible.builtin.assert:
    that: __common_host.family in __common_host.supported_families
    fail_msg: >-
      No package list is defined for the distribution {{ __common_host.family }}. Set ovn_distribution to the closest of
      {{ __common_host.supported_families | join(', ') }}, or install the packages yourself and set ovn_manage_packages: false.
      Nothing was changed on this host.
    quiet: true

- name: Install the required packages with apt
  ansible.builtin.apt:
    name: "{{ common_packages }}"
    state: present
    install_recommends: false
    update_cache: true
    policy_rc_d: "{{ omit if common_start | default(true) else 101 }}"
  environment:
    NEEDRESTART_SUSPEND: "1"
  when: __common_host.distribution.package_manager == 'apt' and not ansible_check_mode

- name: Install the required RPM packages
  ansible.builtin.package:
    name: "{{ common_packages }}"
    state: present
  when: __common_host.distribution.package_manager != 'apt' and not ansible_check_mode

- name: Report the packages that would be installed
  ansible.builtin.debug:
    msg: >-
      {{ common_packages | difference(__common_host.installed) | join(', ') }} would be installed on {{ inventory_hostname }}.
      Check mode skips the tasks that need these packages.
  changed_when: true
  when: ansible_check_mode
