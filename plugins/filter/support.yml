# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: support
  short_description: (internal) Build a redacted support bundle
  version_added: 0.1.0
  description:
    - Packs the host output that the C(support) playbook collected into an archive with an index. Values whose names indicate a secret are
      redacted.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, info, chassis
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - Inventory names of the hosts to include in the bundle.
      type: list
      elements: str
      required: true
    info:
      description:
        - The result of M(overlay.ovn.networks_info) with O(overlay.ovn.networks_info#module:sb_connection). A failed result is accepted.
      type: dict
      required: true
    chassis:
      description:
        - System IDs of the chassis that should be registered.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Save the support bundle on the controller
    ansible.builtin.shell:
      cmd: base64 --decode > ovn-support.tar.gz
      stdin: "{{ hostvars | overlay.ovn.support(ansible_play_hosts_all, info, ['host1', 'host2']) }}"
    run_once: true
    delegate_to: localhost

RETURN:
  _value:
    description:
      - The base64-encoded C(tar.gz) archive.
    type: str
