#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _dns_zones
short_description: (internal) Update the DNS zones that NSD serves
version_added: 0.4.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - This module is internal to the C(dns_zone) role and can change in any release.
  - Generates the zone files again, with the options and the database connection that the role stored on the host, and reloads NSD.
extends_documentation_fragment:
  - overlay.ovn.attributes
options:
  timeout:
    description:
      - The timeout, in seconds, for each database request and command.
      - If not set, the value of the E(OVN_TIMEOUT) environment variable is used.
    type: int
    default: 30
"""

EXAMPLES = r"""
- name: Publish the records of new instances
  overlay.ovn._dns_zones:
"""

RETURN = r"""
zones:
  description: The names of all zones.
  returned: success
  type: list
  elements: str
outdated:
  description: The names of the zones that differed from the northbound database.
  returned: success
  type: list
  elements: str
running:
  description: Whether NSD is running.
  returned: success
  type: bool
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.dns_zones import ARGUMENTS, run_dns_zones

TASK = Task(ARGUMENTS, run_dns_zones)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
