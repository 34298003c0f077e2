# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Say where the databases would listen, which may not run yet
  ansible.builtin.debug:
    msg: "{{ __central_plan.listeners | items2dict('target', 'state') }}"
  changed_when: true
  when: ansible_check_mode
  run_once: true

# Over the socket of who leads, as there may be no other way yet.
- name: Write where they listen
  when: not ansible_check_mode
  run_once: true
  block:
    - name: Listen for who manages networks
      overlay.ovn.nb_connection:
        target: "{{ item.target }}"
        inactivity_probe: "{{ item.inactivity_probe }}"
        owner: "{{ item.owner }}"
        state: "{{ item.state }}"
      loop: "{{ __central_plan.listeners | selectattr('name', 'equalto', 'OVN_Northbound') }}"
      loop_control:
        label: "{{ item.target }}"
      delegate_to: "{{ item.host }}"

    - name: Listen for chassis, of which each may change what is its own, and for ovn-northd
      overlay.ovn.sb_connection:
        target: "{{ item.target }}"
        role: "{{ item.role }}"
        inactivity_probe: "{{ item.inactivity_probe }}"
        owner: "{{ item.owner }}"
        state: "{{ item.state }}"
      loop: "{{ __central_plan.listeners | selectattr('name', 'equalto', 'OVN_Southbound') }}"
      loop_control:
        label: "{{ item.target }}"
      delegate_to: "{{ item.host }}"
