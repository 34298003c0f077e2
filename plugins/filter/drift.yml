# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: drift
  short_description: (internal) Build the configuration drift report
  version_added: 0.1.0
  description:
    - Lists the differences between the inventory, the OVN databases and the hosts for the C(drift) playbook.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: compared, hostvars, system_ids
  options:
    _input:
      description:
        - The result of M(overlay.ovn.networks_info) with O(overlay.ovn.networks_info#module:sb_connection) and
          O(overlay.ovn.networks_info#module:strangers).
      type: dict
      required: true
    compared:
      description:
        - The result of running M(overlay.ovn.networks) on the inventory's networks in check mode, with
          O(overlay.ovn.networks#module:purge).
      type: dict
      required: true
    hostvars:
      description:
        - The C(hostvars) variable, including the results that the C(instance_nic) role registered.
      type: dict
      required: true
    system_ids:
      description:
        - The system IDs of the chassis, by host name.
      type: dict
      required: true

EXAMPLES: |
  - name: Fail if there is configuration drift
    ansible.builtin.assert:
      that: report.differences | length == 0
      fail_msg: "{{ report.differences }}"
    vars:
      report: "{{ info | overlay.ovn.drift(compared, hostvars, {'host1': 'host1'}) }}"

RETURN:
  _value:
    description:
      - Two lists of messages. C(differences) describes the drift, and C(others) describes rows that other systems manage in the same
        networks.
    type: dict
