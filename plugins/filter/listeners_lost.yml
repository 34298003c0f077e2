# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: listeners_lost
  short_description: see where a database listens no longer
  version_added: 0.1.0
  description:
    - Of the ports that a server listens on, those that go. One that goes while the same port stays open on all addresses is not lost.
    - The roles of this collection use it, see P(overlay.ovn.central#role).
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: wanted, addresses
  options:
    _input:
      description:
        - The southbound database, as M(overlay.ovn.cluster_info) tells of it.
      type: dict
      required: true
    wanted:
      description:
        - Where the role has it listen. Rows of others stay.
      type: list
      elements: str
      required: true
    addresses:
      description:
        - The addresses of its host. Nobody can connect to others, so that these are not lost. Without any, all count.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ here.databases[1] | overlay.ovn.listeners_lost(['pssl:6642:198.18.0.11']) }}"

RETURN:
  _value:
    description:
      - Those that are lost, as they were given.
    type: list
    elements: str
