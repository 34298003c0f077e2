# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Show the planned database listener changes
  ansible.builtin.debug:
    msg: "{{ __central_plan.listeners | items2dict('target', 'state') }}"
  changed_when: true
  when: ansible_check_mode
  run_once: true

# Over the socket of who leads, as there may be no other way yet.
- name: Configure the database listeners
  when: not ansible_check_mode
  run_once: true
  block:
    - name: Configure the northbound TLS listener
      overlay.ovn.nb_connection:
        target: "{{ item.target }}"
        inactivity_probe: "{{ item.inactivity_probe }}"
        owner: "{{ item.owner }}"
        state: "{{ item.state }}"
      loop: "{{ __central_plan.listeners | selectattr('name', 'equalto', 'OVN_Northbound') }}"
      loop_control:
        label: "{{ item.target }}"
      delegate_to: "{{ item.host }}"

    - name: Configure the southbound TLS listeners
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

- name: Record the current database protocol (TCP or TLS) for later plays
  overlay.ovn._plan:
    step: plan.detection.record_transport
  when: __common_db.detected.tls != __common_db.tls
  run_once: true
