#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: interconnect_daemon
short_description: (internal) Run ovn-ic on an OVN central host
version_added: 0.1.0
description:
  - Writes the systemd unit of the interconnection daemon ovn-ic, and starts it. The daemon is restarted if its options, its trusted CAs
    or its program changed.
  - On TLS connections, ovn-ic presents the host's certificate in C(/etc/ovn/pki/central/current). The C(interconnect) role uses this
    module.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set the timeout of all modules once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  northbound:
    description:
      - The endpoints of the site's northbound database. Required if O(state=present).
    type: list
    elements: str
  southbound:
    description:
      - The endpoints of the site's southbound database, without RBAC. Required if O(state=present).
    type: list
    elements: str
  ic_northbound:
    description:
      - The endpoints of the interconnection northbound database. Required if O(state=present).
    type: list
    elements: str
  ic_southbound:
    description:
      - The endpoints of the interconnection southbound database. Required if O(state=present).
    type: list
    elements: str
  ca_certs:
    description:
      - The PEM content of the CA certificates that verify the interconnection databases. They are written to
        C(/etc/overlay-ovn/interconnect/ca.pem), together with the site's central CA.
    type: list
    elements: str
    default: []
  force:
    description:
      - Whether to overwrite a file C(/etc/systemd/system/ovn-ic.service) that this module did not write.
    type: bool
    default: false
  state:
    description:
      - Whether ovn-ic runs on the host. V(absent) keeps the CA file, which M(overlay.ovn.interconnect) needs to remove the site.
    type: str
    choices: [present, absent]
    default: present
  timeout:
    description:
      - The maximum time to wait for each command or daemon, in seconds.
    type: int
    default: 60
seealso:
  - module: overlay.ovn.interconnect
  - module: overlay.ovn.interconnect_database
"""

EXAMPLES = r"""
- name: Start ovn-ic
  overlay.ovn.interconnect_daemon:
    northbound: ["unix:/var/run/ovn/ovnnb_db.sock"]
    southbound: ["unix:/var/run/ovn/ovnsb_db.sock"]
    ic_northbound: ["ssl:198.18.0.11:6645"]
    ic_southbound: ["ssl:198.18.0.11:6646"]
    ca_certs: ["{{ lookup('ansible.builtin.file', 'interconnect-ca.pem') }}"]
"""

RETURN = r"""
diff:
  description: The changes that the task made, or would make in check mode.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.daemon import ARGUMENTS, RULES, run_interconnect_daemon
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_interconnect_daemon, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
