# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: uplink_wishes
  short_description: (internal) Compute the desired uplink configuration of a host
  version_added: 0.1.0
  description:
    - Applies the per-host overrides in C(ovn_uplink_parents) to the uplinks in C(ovn_uplinks).
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: parents, all_go
  options:
    _input:
      description:
        - Uplinks, in the format of C(ovn_uplinks).
      type: list
      elements: dict
      required: true
    parents:
      description:
        - The uplink overrides of the host, in the format of C(ovn_uplink_parents).
      type: dict
      required: true
    all_go:
      description:
        - Whether all uplinks are being deleted. If false, uplinks with C(state=absent) are omitted.
      type: bool
      required: true

EXAMPLES: |
  - name: Compute the desired uplink configuration of a host
    ansible.builtin.debug:
      msg: "{{ ovn_uplinks | overlay.ovn.uplink_wishes({'UPLINK': 'eth2'}, false) }}"

RETURN:
  _value:
    description:
      - The options for M(overlay.ovn.uplink), one item per uplink of the host.
    type: list
    elements: dict
