# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: cluster_rebuild
  short_description: see with whose rows the databases begin anew
  version_added: 0.1.0
  description:
    - Those of a backup, or, where a cluster has no leader, those of the server with the longest log.
    - The role P(overlay.ovn.central#role) uses it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: backups, asked
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.cluster_info) over all central hosts.
      type: list
      elements: dict
      required: true
    backups:
      description:
        - The files of backups by host, as C(ansible.builtin.find) returns them. Without them the logs decide.
      type: dict
    asked:
      description:
        - The name of a backup, or V(last).
      type: str
      default: ""

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ looked.results | overlay.ovn.cluster_rebuild }}"

RETURN:
  _value:
    description:
      - What is against it in C(faults), a text that is empty where nothing is.
      - C(sources) has for each database its C(name), the C(host), the backup as C(src), and what may be lost as C(text).
    type: dict
