#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ping_routers
short_description: (internal) Ping logical routers to populate their neighbor caches
version_added: 0.2.0
description:
  - This module is internal to the collection and may change without notice. Do not use it in a task.
  - It pings the routers concurrently, and does not fail if they do not answer. In check mode, it sends nothing.
options:
  routers:
    description:
      - The C(address) of each router, and in C(through) the arguments of C(ping) that select the interface.
      - A router is pinged again until it answers, unless C(optional) is V(true).
    type: list
    elements: dict
    required: true
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Ping a router through a bridge
  overlay.ovn._ping_routers:
    routers:
      - {address: 10.173.0.100, through: [-I, ovnbr0], optional: false}
"""

RETURN = r"""
unanswered:
  description: The addresses that did not answer.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.router_pings import ARGUMENTS, run_ping_routers
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_ping_routers)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
