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
      - A label that records who manages the database rows that the task creates. It is stored in C(external_ids:overlay_owner).
      - Existing rows keep their current owner.
    type: str
    default: ansible
  report_rows:
    description:
      - The maximum number of changed database rows to show in the C(diff) and C(commands) return values. V(-1) shows all rows, and V(0)
        omits both return values. The C(plan) return value is not affected.
      - By default, up to 1,000 rows are shown. If more rows change, or if you run with C(--diff), C(diff) shows only the first 100 rows.
      - If the limit is exceeded, C(diff) ends with the number of omitted rows. C(commands) then contains only a comment and the shell
        command C(false), so that you cannot apply an incomplete change by accident.
      - If not set, the value of the E(OVN_REPORT_ROWS) environment variable is used.
    type: int
notes:
  - Run the task on the host whose Open vSwitch configuration you want to manage.
"""
