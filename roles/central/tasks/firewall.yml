# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write who may reach the inner ports of the databases
  ansible.builtin.template:
    src: "{{ item | basename }}.j2"
    dest: "{{ item }}"
    mode: "0644"
    # From where a host connects that does not answer now, only the old file knows.
    force: "{{ __central_plan.moves or __central_looked.results | selectattr('unreachable', 'defined') | length == 0 }}"
  loop: "{{ __central_firewall_files }}"
  register: __central_rules

- name: Look whether the kernel has these rules
  ansible.builtin.shell:
    cmd: set -o pipefail; nft list table inet overlay_ovn_central | grep -F "$(grep -o 'comment .*' {{ __central_firewall_files | first }})"
    executable: /bin/bash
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
    - __central_rules is changed or __central_loaded.rc != 0
    # A check run has not written the unit.
    - not (ansible_check_mode and __central_rules is changed)
