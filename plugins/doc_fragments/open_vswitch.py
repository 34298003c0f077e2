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
      - The endpoints of the host's Open vSwitch database, each in the form V(unix:PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT).
      - If not set, the value of the E(OVS_DB) environment variable is used, with endpoints separated by commas.
    type: list
    elements: str
    default:
      - unix:/var/run/openvswitch/db.sock
  timeout:
    description:
      - The timeout, in seconds, for each Open vSwitch database request, and for ovs-vswitchd to apply a change.
      - If not set, the value of the E(OVN_TIMEOUT) environment variable is used.
    type: int
    default: 30
"""

    OWNER = r"""
options:
  owner:
    description:
      - The owner name to store in C(external_ids:overlay_owner) of the database rows that the task creates.
      - Existing rows keep their current owner.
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
  - Run the task on the host whose Open vSwitch configuration you want to manage.
"""
