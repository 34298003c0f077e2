# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""For modules that make or remove switches and routers; see module_utils/northd.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options: {}
notes:
  - In OVN 26.03.0 and 26.03.1, ovn-northd crashes if it processes the deletion of one logical switch together with the creation of another,
    whichever client made the changes. The same applies to logical routers. OVN 26.03.2 fixes the bug.
  - On OVN 25.09 and 26.03, every transaction that creates or deletes a switch or router therefore forces a full recompute
    by changing C(options:max_tunid) in C(NB_Global). ovn-northd restores the value immediately. The C(diff) and C(commands) return values
    omit the workaround, so if you replay C(commands) on these releases, run the operations one at a time.
  - Since OVN 23.09, ovn-northd processes some changes incorrectly. For example, a port that is enabled, or
    created together with an ACL, can miss all broadcasts, and a new load balancer or NAT rule can stop router advertisements. All northbound
    modules force a recompute for such changes in the same way.
"""
