# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _prune_scope
  short_description: Determine what a playbook run may prune (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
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
        - C(requested), C(ignore) and C(only) are the values of C(ovn_prune), C(ovn_prune_ignore) and C(ovn_only).
        - C(undefined) names the resource lists that the inventory does not define, and C(allow_empty) is C(ovn_prune_allow_empty).
        - C(tags) are the selected tags, and C(host) is the host whose variables the run uses.
        - C(chassis) maps the inventory's chassis hosts to system IDs. C(known) are the system IDs in the databases.
        - C(gateways) are the gateway hosts, C(selected) the hosts within the limit, and C(active) those still in the play.
        - C(uplinks) are the names in C(ovn_uplinks), and C(leaving) the NICs that are marked absent or are changing network.
      type: dict
      required: true

EXAMPLES: |
  - name: Determine what a playbook run may prune
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._prune_scope(run) }}"

RETURN:
  _value:
    description:
      - The options C(prune) and C(ignore) of M(overlay.ovn.networks), and in C(skipped) the reason if nothing may be pruned.
    type: dict
