# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the interconnection database packages
  run_once: true
  when: __common_host.manages_packages and not ansible_check_mode
  block:
    - name: Install the interconnection database packages with apt
      overlay.ovn._builtin:
        module: apt
        args:
          name: [ovn-ic-db, openssl]
          install_recommends: false
          update_cache: true
          policy_rc_d: 101
        change: install ovn-ic-db
      environment:
        NEEDRESTART_SUSPEND: "1"
      loop: "{{ __interconnect_settings.unprepared | rejectattr('installed') | selectattr('apt') | map(attribute='item') }}"
      delegate_to: "{{ item }}"

    - name: Install the interconnection database RPM packages
      overlay.ovn._builtin:
        module: package
        args:
          name: "{{ [__interconnect_packages[0], 'openssl'] + __interconnect_packages[1:] | select('match', 'openvswitch') | list }}"
      vars:
        __interconnect_packages: "{{ hostvars[item].ovn_central_packages | default(__common_host.central_packages) }}"
      loop: "{{ __interconnect_settings.unprepared | rejectattr('installed') | rejectattr('apt') | map(attribute='item') }}"
      delegate_to: "{{ item }}"

- name: Create the CA of each new interconnection database host
  overlay.ovn.pki_authority:
    name: interconnect
    folder: "{{ __interconnect_settings.folder }}/database"
  loop: "{{ __interconnect_settings.unprepared | rejectattr('ca_cert') | map(attribute='item') }}"
  delegate_to: "{{ item }}"
  run_once: true

- name: Read the CA certificates of the new interconnection database hosts
  ansible.builtin.import_tasks: read.yml
