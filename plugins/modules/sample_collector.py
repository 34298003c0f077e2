#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: sample_collector
short_description: Manage a collector of OVN packet samples
version_added: 0.1.0
description:
  - Creates, updates or deletes a sample collector in the C(Sample_Collector) table of the OVN northbound database. Requires OVN 24.09 or
    later.
  - A sample collector defines the fraction of packets to sample and the destination of the samples. The collector is identified by O(id).
  - To select the traffic to sample, use the O(overlay.ovn.acl#module:sample_new) and O(overlay.ovn.acl#module:sample_est) options of
    M(overlay.ovn.acl).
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
  id:
    description:
      - The unique ID of the sample collector, from V(1) to V(255). ACLs reference the collector by this ID. Collectors need different IDs
        even if they have the same O(set_id).
    type: int
    required: true
  name:
    description:
      - A descriptive name for the sample collector. OVN does not use the name.
    type: str
  probability:
    description:
      - The sampling probability, from V(0) (no packets) to V(65535) (every packet).
      - Required when creating the sample collector.
    type: int
  set_id:
    description:
      - The ID of the Open vSwitch collector set that receives the samples, from V(1) to V(4294967295).
      - The value must match the C(id) of a C(Flow_Sample_Collector_Set) row in the Open vSwitch database of each chassis.
      - Required when creating the sample collector.
    type: int
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the sample collector.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.acl
  - module: overlay.ovn.sampling_app
  - name: ovn-nb(5), Sample_Collector
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Sample one percent of packets and send them to collector set 100
  overlay.ovn.sample_collector:
    id: 1
    name: netflow
    set_id: 100
    probability: 655

- name: Sample every packet
  overlay.ovn.sample_collector:
    id: 1
    probability: 65535

- name: Delete the sample collector
  overlay.ovn.sample_collector:
    id: 1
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
    - "  -- set Sample_Collector 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 probability=65535"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Sample_Collector 1
      after_header: Sample_Collector 1
      before: {probability: 655}
      after: {probability: 65535}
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
    kinds: {Sample_Collector: {add: 1}}
    names: {add: ["Sample_Collector 1"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Sample_Collector 1)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import SAMPLE_COLLECTOR
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(SAMPLE_COLLECTOR)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
