# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write who may reach the inner ports of the databases
  ansible.builtin.template:
    src: "{{ item | basename }}.j2"
    dest: "{{ item }}"
    mode: "0644"
  loop: "{{ __central_firewall_files }}"
  register: __central_rules

- name: Look whether the kernel has these rules
  ansible.builtin.command:
    argv: [nft, list, table, inet, overlay_ovn_central]
  register: __central_loaded
  changed_when: false
  failed_when: false
  check_mode: false

- name: Load them, now and before the databases start
  ansible.builtin.systemd_service:
    name: "{{ __central_firewall }}"
    state: restarted
    enabled: true
    daemon_reload: true
  when:
    - __central_rules is changed or __central_admitted | join | hash('sha1') not in __central_loaded.stdout | default('')
    # A check run has not written the unit.
    - not (ansible_check_mode and __central_rules is changed)
