# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Guard the ports of the cluster before they open
  ansible.builtin.include_tasks: firewall.yml
  when: __central_guarded

- name: Begin a cluster, where there is to be one
  ansible.builtin.include_tasks: found.yml
  when: __central_plan.moves

- name: Write the options of the databases
  ansible.builtin.template:
    src: ovn-central.j2
    dest: "{{ __central_options_file }}"
    mode: "0644"
  register: __central_options

# Without this file the unit of ovn-northd stops the databases, too, whenever it ends.
- name: Write where ovn-northd finds the databases
  ansible.builtin.copy:
    content: >
      --ovnnb-db={{ __common_central.admin.northbound | join(',') }}
      --ovnsb-db={{ __common_central.admin.southbound | join(',') }}
    dest: "{{ __central_northd_file }}"
    mode: "0644"
  when: __common_central.admin.northbound | length > 0

# After the options: with those of a member, ovn-ctl would put such a database aside.
- name: Let the last member have its databases for itself
  overlay.ovn.cluster_member:
    name: "{{ item }}"
    state: standalone
  loop: "{{ __central_steps | selectattr('action', 'equalto', 'alone') | map(attribute='name') }}"

# Their old options may be why, and the cluster loses nothing by it.
- name: Restart at once what has new options, and is no working member
  ansible.builtin.systemd_service:
    name: "{{ __central_units[item] }}.service"
    state: restarted
  loop: "{{ __central_here.databases | selectattr('status') | rejectattr('leader') | map(attribute='name') }}"
  when:
    - __central_options is changed or item in __central_here.behind
    - __central_steps | length == 0

- name: Let the others join
  ansible.builtin.include_tasks: join.yml
  when: __central_plan.moves and __central_several

- name: Start the central services
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: services
  vars:
    common_services: "{{ __central_services }}"

- name: Wait for them
  ansible.builtin.include_tasks: settle.yml
  when: not ansible_check_mode

- name: Restart what has new options
  ansible.builtin.include_tasks: restart.yml
  when: __central_plan.restarts | length > 0

- name: Let clients connect with TLS, or no longer
  ansible.builtin.include_tasks: listen.yml
  when: __central_plan.listeners | length > 0

- name: Let the members speak TLS with each other, or no longer, one after the other
  ansible.builtin.include_tasks: rejoin.yml
  loop: "{{ __central_plan.rejoins }}"
  loop_control:
    loop_var: central_turn
    label: "{{ central_turn.host }}"
  run_once: true

- name: Guard no ports that need it no longer
  ansible.builtin.include_tasks: firewall_absent.yml
  when: not __central_guarded and __central_here.guarded is not none

- name: Say what nobody waits for
  ansible.builtin.debug:
    msg: >-
      By ovn_central_options a database opens no port of its own. It listens where rows of overlay.ovn.nb_connection and
      overlay.ovn.sb_connection say, made on {{ inventory_hostname }} over its socket; give ovn_northbound_connection and
      ovn_southbound_connection these endpoints.
  when: __central_listeners | length < 2

- name: Wait until the databases listen
  ansible.builtin.wait_for:
    host: "{{ __central_address }}"
    port: "{{ item.port }}"
    timeout: 60
    msg: >-
      After 60 s the {{ item.name }} database does not listen on {{ __central_address }} port {{ item.port }}.
      See: journalctl -u {{ item.unit }}
  loop: "{{ __central_listeners }}"
  loop_control:
    label: "{{ item.name }}"
