#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: meter
short_description: Manage an OVN meter
version_added: 0.1.0
description:
  - Creates, updates or deletes a meter and its bands in the C(Meter) and C(Meter_Band) tables of the OVN northbound database.
  - A meter is a rate limiter for ACL logging, control plane protection and controller events. The meter is identified by its name.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  name:
    description:
      - The name of the meter. Names that begin with two underscores are reserved for OVN.
    type: str
    required: true
  unit:
    description:
      - The unit of the meter's rates, either V(kbps) (kilobits per second) or V(pktps) (packets per second).
      - Required when creating the meter.
    type: str
    choices:
      - kbps
      - pktps
  fair:
    description:
      - Whether each user of the meter, such as an ACL, gets its own rate limit. With V(false), which is OVN's default, all users of the
        meter share one rate limit.
    type: bool
  bands:
    description:
      - The bands of the meter. Each band defines a rate limit and the action for traffic above the limit. The list replaces the existing
        list. At least one band is required when creating the meter.
      - If traffic exceeds the rates of several bands, the band with the highest rate applies.
      - A band is identified by O(bands[].action), O(bands[].rate) and O(bands[].burst_size).
    type: list
    elements: dict
    suboptions:
      action:
        description:
          - The action for traffic that exceeds the rate of the meter band. OVN supports only V(drop).
        type: str
        required: true
        choices:
          - drop
      rate:
        description:
          - The rate limit of the meter band, from V(1) to V(4294967295), in kilobits or packets per second depending on O(unit).
        type: int
        required: true
      burst_size:
        description:
          - The maximum burst size of the meter band, from V(0) to V(4294967295), in kilobits or packets depending on O(unit).
          - If the burst size is V(0) or omitted, Open vSwitch chooses a value.
        type: int
      external_ids:
        description:
          - Custom key-value metadata to store in the C(external_ids) column of the meter band.
          - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
        type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the meter.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.acl
  - module: overlay.ovn.copp
  - name: ovn-nb(5), Meter
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Limit each ACL that uses the meter to ten log messages per second
  overlay.ovn.meter:
    name: acl-log
    unit: pktps
    fair: true
    bands:
      - action: drop
        rate: 10

- name: Raise the limit to 20 packets per second with bursts of 40
  overlay.ovn.meter:
    name: acl-log
    bands:
      - action: drop
        rate: 20
        burst_size: 40

- name: Delete the meter
  overlay.ovn.meter:
    name: acl-log
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-nbctl \\"
    - "  -- set Meter 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 unit=kbps"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Meter acl-log
      after_header: Meter acl-log
      before: {unit: pktps}
      after: {unit: kbps}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In check mode, it shows
      what would change.
    - The key C(kinds) counts the changes for each database table. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Meter: {add: 1}}
    names: {add: ["Meter acl-log"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Meter acl-log)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import METER
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(METER)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
