# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Validate the interconnection settings and the subnets of peered networks
  overlay.ovn._plan:
    step: features.interconnect.feature.validate
  run_once: true

- name: Check that no other installation has a systemd unit for ovn-ic
  ansible.builtin.find:
    paths: /etc/systemd/system
    patterns: ovn-ic.service
    contains: '\A(?!# Written by the role overlay\.ovn\.interconnect\.)'
    read_whole_file: true
  register: __interconnect_units

- name: Fail if the systemd unit of ovn-ic was not written by this role
  ansible.builtin.fail:
    msg: >-
      /etc/systemd/system/ovn-ic.service was not created by the interconnect role, and may belong to another OVN interconnection.
      Remove the file, or let the role overwrite it with -e ovn_interconnect_force=true. Nothing was changed.
  when: __interconnect_units.files | length > 0 and not __interconnect_settings.force
