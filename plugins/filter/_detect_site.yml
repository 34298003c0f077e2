# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _detect_site
  short_description: Detect the transport of an existing site (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and can change without notice.
    - It derives the default of C(ovn_tls) from the configuration of the central hosts.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: new_site_tls, warn
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.cluster_info) over the central hosts.
      type: list
      elements: dict
      required: true
    new_site_tls:
      description:
        - Whether to use TLS if no central host is configured yet.
      type: bool
      required: true
    warn:
      description:
        - Whether to print a warning if the site uses plain TCP or its transport cannot be detected.
      type: bool
      default: false

EXAMPLES: |
  - name: Show whether the site uses TLS
    ansible.builtin.debug:
      msg: "{{ (central_hosts.results | overlay.ovn._detect_site(true)).tls }}"

RETURN:
  _value:
    description:
      - C(tls) is the default of C(ovn_tls), and C(host) is the first configured central host (empty on a new site).
      - C(reachable) is whether any central host was inspected, and C(unprivileged) lists those where the module did not run as root.
    type: dict
