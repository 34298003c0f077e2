# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: cluster_plan
  short_description: see what central hosts have to do to be one cluster
  version_added: 0.1.0
  description:
    - Which host founds the clusters of the databases, and who joins them, from what M(overlay.ovn.cluster_info) says of each host.
    - The role P(overlay.ovn.central#role) uses it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: addresses, running, tls, probe
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.cluster_info) over all central hosts, with O(overlay.ovn.cluster_info#module:rows=true).
      type: list
      elements: dict
      required: true
    addresses:
      description:
        - The address of each central host.
      type: dict
      required: true
    running:
      description:
        - The hosts that something can be done on. The others are only looked at.
      type: list
      elements: str
      required: true
    tls:
      description:
        - Whether the databases speak TLS.
      type: bool
      default: false
    probe:
      description:
        - The inactivity probe of their listeners, in milliseconds.
      type: int
      default: 60000
    rbac:
      description:
        - Whether the southbound TLS listener for chassis enforces role-based access control.
      type: bool
      default: true
    keep_transport:
      description:
        - Whether it is an error if O(tls) differs from the configured transport of the central hosts.
      type: bool
      default: false

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ looked.results | overlay.ovn.cluster_plan(addresses, ansible_play_hosts) }}"

RETURN:
  _value:
    description:
      - What keeps the databases from being one cluster in C(faults), a text that is empty where nothing does.
      - C(steps) has a list for each host, with the options of M(overlay.ovn.cluster_member), what is to be done as C(action), and the
        servers that the cluster is to count no longer as C(ghosts).
      - C(moves) is whether there are any. C(restarts) and C(rejoins) are the hosts that have other options, or speak something else,
        followers first. C(failing) are those that the cluster lacks.
      - C(listeners) are the rows of Connection that change, and C(serving) is whether clients can connect by now as they are to.
      - C(sources) are the addresses from which the hosts connect to each other.
    type: dict
