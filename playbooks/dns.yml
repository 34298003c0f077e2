# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Serve the DNS zones of the networks (ovn_dns_zones). Run it again, or from time to time, for new instances to get their names.
# With -e ovn_state=absent the zones are served no longer.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Look at the hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_dns_group | default('ovn_dns') }}"
  gather_facts: true
  gather_subset: ["!all", min, network]
  tasks:
    - name: Refuse an inventory without name servers
      ansible.builtin.assert:
        that: groups[ovn_dns_group | default('ovn_dns')] | default([]) | length > 0
        fail_msg: >-
          The inventory has no host in the group {{ ovn_dns_group | default('ovn_dns') }}. Add the host that shall serve the zones,
          or name your own group with -e ovn_dns_group=NAME. Nothing was changed.
        quiet: true
      run_once: true

- name: Name servers
  hosts: "{{ ovn_dns_group | default('ovn_dns') }}"
  gather_facts: false
  pre_tasks:
    - name: Give them what they show the northbound database
      ansible.builtin.include_role:
        name: overlay.ovn.pki
      when: ovn_tls | default(true) | bool
  roles:
    - role: overlay.ovn.dns_zone
