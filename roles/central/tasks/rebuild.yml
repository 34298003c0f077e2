# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After restore.yml or recover.yml. One host gets a database that stands alone, the others none: of that the role makes a cluster.
- name: Install OVN's central packages
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __central_packages }}"
    common_start: false

- name: See that the rows can be read before anything stops
  ansible.builtin.import_tasks: source.yml
  vars:
    central_trying: true

- name: Give each daemon a unit of its own
  ansible.builtin.include_tasks: units.yml
  when: __central_adds_units

- name: Stop ovn-northd and the databases
  ansible.builtin.systemd_service:
    name: "{{ __central_units[item] }}.service"
    state: stopped
  loop: "{{ ['ovn-northd'] + __central_rebuild.sources | map(attribute='name') }}"
  when: not __central_pending

- name: Put the files of the other hosts aside
  overlay.ovn.cluster_member:
    name: "{{ item }}"
    state: left
    force: true
  loop: "{{ __central_rebuild.sources | rejectattr('host', 'equalto', inventory_hostname) | map(attribute='name') }}"

# Should the run end here, and the host start anew: with them ovn-ctl would put the rows aside, and look for the old cluster.
- name: Take the options of a member away
  ansible.builtin.file:
    path: "{{ __central_options_file }}"
    state: absent
  when: inventory_hostname in __central_rebuild.sources | map(attribute='host')

- name: Put the rows in place
  ansible.builtin.import_tasks: source.yml
  vars:
    central_trying: false

- name: Run the databases with them
  ansible.builtin.include_tasks: present.yml
  when: not ansible_check_mode
