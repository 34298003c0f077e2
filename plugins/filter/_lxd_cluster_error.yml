# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _lxd_cluster_error
  short_description: Validate the LXD and Incus hosts of a play (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: host, play_hosts, force
  options:
    _input:
      description: The variables of all hosts, with the results of M(overlay.ovn.lxd_connection) in C(__lxd_prepared).
      type: dict
      required: true
    host:
      description: The host to validate.
      type: str
      required: true
    play_hosts:
      description: The hosts of the play that have not failed.
      type: list
      elements: str
      required: true
    force:
      description: Whether to accept missing cluster members.
      type: bool
      required: true

EXAMPLES: |
  - name: Show why the daemon cannot be connected
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._lxd_cluster_error(inventory_hostname, ansible_play_hosts, false) }}"

RETURN:
  _value:
    description: The error message, or an empty string.
    type: str
