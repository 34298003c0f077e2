#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: interconnect_database_info
short_description: (internal) Get the state of the OVN interconnection databases on a host
version_added: 0.1.0
description:
  - Returns the RAFT state, trusted sites and problems of the interconnection database servers. The module also works on a host without
    OVN.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set the timeout of all modules once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  timeout:
    description:
      - The maximum time to wait for each command or daemon, in seconds.
    type: int
    default: 10
seealso:
  - module: overlay.ovn.interconnect_database
  - module: overlay.ovn.cluster_info
"""

EXAMPLES = r"""
- name: Read the state of the interconnection databases
  overlay.ovn.interconnect_database_info:
  register: interconnection
"""

RETURN = r"""
databases:
  description:
    - The state of both databases, in the format of RV(overlay.ovn.cluster_info#module:databases).
  type: list
  returned: success
  elements: dict
findings:
  description:
    - The detected problems.
  type: list
  returned: success
  elements: str
address:
  description:
    - The IP address on which the servers listen. Empty if they are not configured.
  type: str
  returned: success
ca_cert:
  description:
    - The PEM certificate of the CA that signs this host's server certificate.
  type: str
  returned: success
sites:
  description:
    - The trusted PEM CA certificates of the sites, by site name.
  type: dict
  returned: success
members:
  description:
    - The trusted PEM CA certificates of the database hosts, by IP address.
  type: dict
  returned: success
transit_switches:
  description:
    - The C(external_ids) of each transit switch, by switch name.
  type: dict
  returned: success
gateways:
  description:
    - The site of each interconnection gateway, by chassis name.
  type: dict
  returned: success
unmanaged:
  description:
    - The paths of the systemd units, and of the databases with data, that M(overlay.ovn.interconnect_database) did not create.
  type: list
  returned: success
  elements: str
outdated:
  description:
    - Whether a service must be started or restarted, or the server certificate must be renewed.
  type: bool
  returned: success
renewal_due:
  description:
    - Whether the only pending change is the renewal of a server certificate that is still valid for more than 60 days.
  type: bool
  returned: success
  version_added: 0.6.0
installed:
  description:
    - Whether the database schemas and openssl are installed.
  type: bool
  returned: success
apt:
  description:
    - Whether the host uses the package manager apt.
  type: bool
  returned: success
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.database import (
    INFO_ARGUMENTS,
    run_interconnect_database_info,
)
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(INFO_ARGUMENTS, run_interconnect_database_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
