# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of OPEN_VSWITCH_CONNECTION in module_utils/arguments.py; with C(open_vswitch.owner), for modules that write, of
OPEN_VSWITCH."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  ovs_connection:
    description:
      - Where the host's Open_vSwitch database listens, as V(unix:PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT).
      - If not given, the environment variable E(OVS_DB) is used; there, separate endpoints by commas.
    type: list
    elements: str
    default:
      - unix:/var/run/openvswitch/db.sock
  timeout:
    description:
      - Seconds that the database has to answer each request, and that ovs-vswitchd has to do what was written.
      - If not given, the environment variable E(OVN_TIMEOUT) is used.
    type: int
    default: 30
"""

    OWNER = r"""
options:
  owner:
    description:
      - Who makes the row; written to C(external_ids:overlay_owner) of rows that the task makes.
      - Rows that are there already keep the owner they have.
    type: str
    default: ansible
  report_rows:
    description:
      - Maximum number of changed rows that the C(diff) and C(commands) return values describe. V(-1) removes the limit, and V(0) omits
        both return values. The C(plan) summary is always returned.
      - By default, a change of up to 1,000 rows is returned in full. For a larger change, and in diff mode (C(--diff)), C(diff) lists the
        first 100 rows.
      - A truncated C(diff) ends with the number of omitted rows. Above the limit, C(commands) holds only a comment and the command
        C(false), so that running the script fails instead of applying part of the change.
      - If not set, the value of the E(OVN_REPORT_ROWS) environment variable is used.
    type: int
notes:
  - The module runs on the host whose Open vSwitch it manages.
"""
