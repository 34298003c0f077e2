#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: sync_info
short_description: Check whether ovn-northd and the chassis have applied the OVN configuration
version_added: 0.1.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - Compares the configuration sequence number C(nb_cfg) of the northbound database with the numbers that ovn-northd and each chassis have
    reached. The C(status) playbook uses the result to detect daemons that make no progress.
  - The module does not increment C(nb_cfg), so it only detects unapplied changes whose writer incremented the number. The roles of this
    collection do so by default, as does C(ovn-nbctl --wait).
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
  - overlay.ovn.southbound
options:
  chassis:
    description:
      - The system IDs of the chassis to check. By default, the module checks all registered chassis of the local availability zone.
    type: list
    elements: str
  diagnostics:
    description:
      - Whether to also return RV(diagnostics).
    type: bool
    default: false
    version_added: 0.3.0
  wait_timeout:
    description:
      - The number of seconds to wait for ovn-northd and the chassis to catch up. The task does not fail when this time expires.
    type: int
    default: 10
"""

EXAMPLES = r"""
- name: Require that all chassis have applied the configuration
  overlay.ovn.sync_info:
  register: sync
  failed_when: sync.sb_cfg < sync.nb_cfg or sync.lagging | length > 0
"""

RETURN = r"""
diagnostics:
  description:
    - The ports, router pipeline, MAC bindings, additional rules and contested chassis names that the C(status) playbook evaluates.
      The format is internal and can change.
  returned: if O(diagnostics=true)
  type: dict
  version_added: 0.3.0
ipsec:
  description: Whether the tunnels between chassis must be encrypted.
  returned: if the C(ipsec) role has enabled encryption
  type: bool
nb_cfg:
  description: The sequence number of the northbound configuration when the task started.
  returned: success
  type: int
sb_cfg:
  description: The sequence number that ovn-northd has written to the southbound database.
  returned: success
  type: int
lagging:
  description: The chassis that are behind the southbound database, with the sequence number that each has applied.
  returned: success
  type: list
  elements: dict
  sample: [{name: host2, nb_cfg: 7}]
northd_version:
  description: The version of the ovn-northd that last wrote to the southbound database. Empty if none has.
  returned: success
  type: str
  sample: 25.03.0
"""

from ansible_collections.overlay.ovn.plugins.module_utils.health.sync import ARGUMENTS, run_sync_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_sync_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
