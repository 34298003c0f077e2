# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _drop_backends
short_description: (internal) Take the load balancer backends of dead chassis and unbound ports out of service
version_added: 0.6.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - This module is internal to the C(site), C(evacuate) and C(decommission) playbooks and can change in any release.
  - Sets the health check status of the backends on the chassis to C(offline), except for the last online backends of a pool. A chassis
    restores the status when it returns. Only the load balancers of M(overlay.ovn.network_load_balancer) are changed.
  - Does the same for the backends whose port no chassis has bound.
  - With RBAC, O(sb_connection) must be an endpoint without a role.
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.northbound
  - overlay.ovn.southbound
options:
  chassis:
    description:
      - The system IDs of the chassis. One that confirms an increment of C(NB_Global:nb_cfg) is alive, and keeps its backends.
      - Check mode writes nothing, and assumes that all are dead.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Take the backends of host3 out of service
  overlay.ovn._drop_backends:
    chassis: [host3]
"""

RETURN = r"""
changes:
  description: One phrase for each backend that was taken out of service.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.drop_backends import ARGUMENTS, run_drop_backends

TASK = Task(ARGUMENTS, run_drop_backends)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
