#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: sampling_app
short_description: Manage the ID of an OVN packet sampling application
version_added: 0.1.0
description:
  - Creates, updates or deletes a sampling application in the C(Sampling_App) table of the OVN northbound database. Requires OVN 24.09 or
    later.
  - A sampling application assigns an ID to one O(type) of packet sample, so that collectors can tell the types apart. Each type has at most
    one row.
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
  type:
    description:
      - The type of packet sample to assign an application ID to. Collectors use the ID to tell the types of sample apart.
      - V(drop) covers packets that any OVN flow drops. Dropped packets are sampled only if C(debug_drop_collector_set) is set in the
        O(overlay.ovn.nb_global#module:options) of M(overlay.ovn.nb_global).
      - V(acl-new) covers new connections that match an ACL. V(acl-est) covers established connections that an ACL allowed.
    type: str
    required: true
    choices:
      - drop
      - acl-new
      - acl-est
  id:
    description:
      - The number that OVN adds to packet samples of the given O(type) so that an IPFIX collector can recognize them, from V(1) to V(255).
        OVN puts the ID in the 8 most significant bits of each sample's observation domain ID. The other 24 bits identify the logical switch
        or router.
      - Required when creating the sampling application.
    type: int
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the sampling application.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.acl
  - module: overlay.ovn.nb_global
  - module: overlay.ovn.sample_collector
  - name: ovn-nb(5), Sampling_App
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Assign ID 10 to samples of new connections
  overlay.ovn.sampling_app:
    type: acl-new
    id: 10

- name: Assign ID 11 to samples of established connections
  overlay.ovn.sampling_app:
    type: acl-est
    id: 11

- name: Delete the ID for samples of established connections
  overlay.ovn.sampling_app:
    type: acl-est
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
    - "  -- set Sampling_App 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 id=11"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Sampling_App acl-est
      after_header: Sampling_App acl-est
      before: {id: 10}
      after: {id: 11}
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
    kinds: {Sampling_App: {add: 1}}
    names: {add: ["Sampling_App acl-est"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Sampling_App acl-est)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import SAMPLING_APP
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(SAMPLING_APP)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
