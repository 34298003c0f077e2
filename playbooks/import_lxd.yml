# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Convert the OVN networks of a running LXD or Incus to inventory variables, and list the keys that have no equivalent. No host is changed.
# The playbook reads the hosts in the group ovn_lxd. To select one standalone host or the members of one cluster: -e ovn_hosts=HOST,HOST
# The files are written to the directory lxd-import. To use another directory: -e ovn_lxd_import_dir=PATH
- name: Validate the selection of LXD or Incus hosts
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  tags: [always]
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  vars:
    common_offline: true
    __lxd_hosts: &hosts >-
      {{ ovn_hosts | default([]) | overlay.ovn._names or groups[ovn_lxd_group | default('ovn_lxd')] | default([]) or ['!all'] }}
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected
      vars:
        common_playbook: import_lxd

    - name: Require at least one LXD or Incus host from the inventory
      ansible.builtin.assert:
        that: __lxd_hosts is subset(ansible_play_hosts_all)
        fail_msg: >-
          Put the hosts that run LXD or Incus in the group {{ ovn_lxd_group | default('ovn_lxd') }}, or list their inventory names with
          -e ovn_hosts=HOST,HOST. Nothing was changed.
        quiet: true
      run_once: true

- name: Import the network configuration of LXD or Incus
  hosts: *hosts
  gather_facts: false
  strategy: *linear
  vars:
    common_offline: true  # The import does not need the OVN databases.
  tasks:
    - name: Write inventory variables for the networks of LXD or Incus
      ansible.builtin.import_role:
        name: overlay.ovn.lxd
        tasks_from: import
