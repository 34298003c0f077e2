# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: central_arguments
  short_description: (internal) Build the ovn-ctl options for a central host
  version_added: 0.1.0
  description:
    - Builds the C(ovn-ctl) options for the listen addresses, TLS certificates and RAFT peers of the OVN databases.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: others, certificates, tls
  options:
    _input:
      description:
        - IP address of the central host, in brackets if it is IPv6.
      type: str
      required: true
    others:
      description:
        - IP addresses of the other central hosts.
      type: list
      elements: str
      required: true
    certificates:
      description:
        - Directory that contains the private key and certificates, or an empty string if none are needed.
      type: str
      required: true
    tls:
      description:
        - Whether the OVN databases use TLS.
      type: bool
      required: true

EXAMPLES: |
  - name: Build the ovn-ctl options for a central host
    ansible.builtin.debug:
      msg: "{{ '198.18.0.11' | overlay.ovn.central_arguments(['198.18.0.12'], '', false) }}"

RETURN:
  _value:
    description:
      - The command-line options for C(ovn-ctl).
    type: list
    elements: str
