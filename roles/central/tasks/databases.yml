# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the firewall rules for the database cluster ports
  ansible.builtin.include_tasks: firewall.yml
  when: __central_guarded

- name: Bootstrap the RAFT clusters if needed
  ansible.builtin.include_tasks: found.yml
  when: __central_plan.moves

- name: Write the ovn-ctl options file
  ansible.builtin.template:
    src: ovn-central.j2
    dest: "{{ __central_options_file }}"
    mode: "0644"
  register: __central_options

# Without this file the unit of ovn-northd stops the databases, too, whenever it ends.
- name: Write the database endpoints for ovn-northd
  ansible.builtin.copy:
    content: "{{ __central_northd_arguments }}"
    dest: "{{ __central_northd_file }}"
    mode: "0644"
  when: __common_db.central.admin.northbound | length > 0

# After the options: with those of a member, ovn-ctl would put such a database aside.
- name: Convert the databases to standalone mode when only one cluster member remains
  overlay.ovn.cluster_member:
    name: "{{ item }}"
    state: standalone
  loop: "{{ __central_steps | selectattr('action', 'equalto', 'alone') | map(attribute='name') }}"

# Their old options may be why, and the cluster loses nothing by it.
- name: Restart disconnected database servers to apply new startup options
  ansible.builtin.systemd_service:
    name: "{{ __central_units[item] }}.service"
    state: restarted
  loop: "{{ __central_here.databases | selectattr('status') | rejectattr('leader') | map(attribute='name') }}"
  when:
    - __central_options is changed or item in __central_here.behind
    - __central_steps | length == 0

- name: Join new members to the RAFT clusters
  ansible.builtin.include_tasks: join.yml
  when: __central_plan.moves and __central_several

- name: Start the central services
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: services
  vars:
    common_services: "{{ __central_services }}"

- name: Restart ovn-northd if its systemd unit changed  # noqa: no-handler
  ansible.builtin.systemd_service:
    name: ovn-northd.service
    state: restarted
  throttle: 1
  when: __central_written | default({}) is changed

- name: Wait until the databases and ovn-northd are ready
  ansible.builtin.include_tasks: settle.yml
  when: not ansible_check_mode

- name: Restart the OVN central services whose startup options changed
  ansible.builtin.include_tasks: restart.yml
  when: __central_plan.restarts | length > 0

- name: Update the TLS listeners of the databases
  ansible.builtin.include_tasks: listen.yml
  when: __central_plan.listeners | length > 0

- name: Switch RAFT members between TCP and TLS, one at a time
  ansible.builtin.include_tasks: rejoin.yml
  loop: "{{ __central_plan.rejoins }}"
  loop_control:
    loop_var: central_turn
    label: "{{ central_turn.host }}"
  run_once: true

- name: Remove the firewall rules for the cluster ports if they are no longer needed
  ansible.builtin.include_tasks: firewall_absent.yml
  when: not __central_guarded and __central_here.guarded is not none

- name: Warn if ovn_central_options disables the default listener of a database
  ansible.builtin.debug:
    msg: >-
      ovn_central_options disables the default listener of a database. Create a listener with overlay.ovn.nb_connection or
      overlay.ovn.sb_connection over the Unix socket on {{ inventory_hostname }}, and set the endpoint of that listener in
      ovn_northbound_connection or ovn_southbound_connection.
  when: __central_listeners | length < 2

- name: Wait until the databases accept connections
  ansible.builtin.wait_for:
    host: "{{ __central_address }}"
    port: "{{ item.port }}"
    timeout: 60
    msg: >-
      After 60 s the {{ item.name }} database does not listen on {{ __central_address }} port {{ item.port }}. For its log, run: journalctl
      -u {{ item.unit }}
  loop: "{{ __central_listeners }}"
  loop_control:
    label: "{{ item.name }}"
