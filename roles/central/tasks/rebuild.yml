# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After restore.yml or recover.yml. One host gets a database that stands alone, the others none: of that the role makes a cluster.
- name: Install the OVN central packages
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: packages
  vars:
    common_packages: "{{ __central_packages }}"
    common_start: false

- name: Check that the databases can be rebuilt before stopping them
  ansible.builtin.import_tasks: source.yml
  vars:
    central_trying: true

- name: Install systemd units for the central services
  ansible.builtin.include_tasks: units.yml
  when: __central_adds_units

# Until all files are replaced, the role refuses to start a mixture of old and restored databases.
- name: Record that a database restore is in progress
  ansible.builtin.copy:
    content: "{{ __central_rebuild.sources[0].src | dirname | basename }}\n"
    dest: "{{ __central_restore_marker }}"
    mode: "0644"
  when: __central_rebuild.sources[0].src is string and not ansible_check_mode

- name: Stop ovn-northd and the databases
  ansible.builtin.systemd_service:
    name: "{{ __central_units[item] }}.service"
    state: stopped
  loop: "{{ ['ovn-northd'] + __central_rebuild.sources | map(attribute='name') }}"
  when: not __central_pending

- name: Rename the obsolete database files to keep them as backups
  overlay.ovn.cluster_member:
    name: "{{ item }}"
    state: left
    force: true
  loop: "{{ __central_rebuild.sources | rejectattr('host', 'equalto', inventory_hostname) | map(attribute='name') }}"

# Should the run end here, and the host start anew: with them ovn-ctl would put the rows aside, and look for the old cluster.
- name: Clear the OVN startup options before rebuilding the databases
  ansible.builtin.copy:
    content: |
      # The role overlay.ovn.central is rebuilding the databases, and reads the next line if it is interrupted.
      # transport: {{ 'tls' if __common_db.tls else 'tcp' }}
    dest: "{{ __central_options_file }}"
    mode: "0644"
  when: inventory_hostname in __central_rebuild.sources | map(attribute='host')

- name: Create standalone databases from the backup or the most recent RAFT log
  ansible.builtin.import_tasks: source.yml
  vars:
    central_trying: false

- name: Record that the database files were replaced
  ansible.builtin.file:
    path: "{{ __central_restore_marker }}"
    state: absent

- name: Start the rebuilt databases
  ansible.builtin.include_tasks: present.yml
  when: not ansible_check_mode
