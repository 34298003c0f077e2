# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _host_config
short_description: (internal) Apply files, systemd units and the cluster firewall
version_added: 0.2.0
description:
  - This module is internal to the collection and may change without notice. Do not use it in a task.
  - It stops units, updates the firewall and the files, starts units and waits for ports, in that order.
options:
  config:
    description:
      - C(files) and C(units) are lists with the fields of the classes C(File) and C(Unit) in C(plugins/module_utils/tasks/host/host_config.py).
      - C(firewall) is a list of files, starting with the nftables rules for the cluster ports.
      - C(ports) lists the C(address), C(port) and C(unit) of each TCP port to wait for.
      - C(component) and C(removed_component) name a component of M(overlay.ovn.host_integration) that is present or absent.
    type: dict
    required: true
  timeout:
    description: Maximum number of seconds to wait for each command.
    type: int
    default: 300
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Restart ovn-northd
  overlay.ovn._host_config:
    config:
      units: [{name: ovn-northd, state: restarted}]
"""

RETURN = r"""
changes:
  description: One phrase for each change.
  returned: success
  type: list
  elements: str
files:
  description: The paths in C(files) that were written or deleted.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.host_config import ARGUMENTS, run_host_config

TASK = Task(ARGUMENTS, run_host_config)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
