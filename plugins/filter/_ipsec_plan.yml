# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _ipsec_plan
  short_description: Plan and validate tunnel encryption (internal)
  version_added: 0.1.0
  description:
    - Decides whether a run enables, keeps or disables IPsec, and validates the inventory for it.
    - This filter is internal to the roles and playbooks of this collection.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: run
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    run:
      description:
        - The chassis hosts, the hosts of this run, and the result of M(overlay.ovn.chassis_membership_info).
      type: dict
      required: true

EXAMPLES: |
  - name: Plan tunnel encryption for a new site
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._ipsec_plan({'chassis': groups.ovn_chassis, 'running': ansible_play_hosts, 'membership': {} }) }}"

RETURN:
  _value:
    description:
      - The validation C(errors) as text. Without errors, also whether encryption is C(wanted), whether the site must C(switch), whether
        the choice is still C(unrecorded) in the database, and the tunnel C(addresses) by host.
    type: dict
