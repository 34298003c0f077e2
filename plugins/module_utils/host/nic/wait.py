# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether NICs came up: as ovs-vswitchd and ovn-controller tell in the rows of their interfaces."""

from __future__ import annotations

import time
from pathlib import Path

from ...errors import NotReached
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from ...ovsdb.watch import watch_until
from ..ovs.apply import LINK_GRACE, LOOK
from .reminder import reminded
from .rows import INSTALLED
from .spec import Nic

# For how many seconds ovn-controller is waited for before it is reminded.
PATIENCE = 3
# How many are named in full.
NAMED = 10
KERNEL_MODULE = Path("/sys/module/openvswitch")
NO_MODULE = (
    "The kernel module openvswitch is not loaded, so Open vSwitch cannot create its bridges. Install the module. To use the slower "
    "userspace datapath instead, set ovn_bridge_datapath_type: netdev, run the site playbook, and reboot this host."
)
CHECK_CONTROLLER = (
    "Check that ovn-controller is running on this host, that each logical port exists and is enabled, and that its "
    "options:requested-chassis is unset or names this chassis."
)


def unusable(session: Session, nics: list[Nic], settle: float = LINK_GRACE) -> list[tuple[Nic, str]]:
    """The NICs whose interfaces ovs-vswitchd cannot use, with what it says; it gets a while to find links that were just made."""
    deadline = time.monotonic() + settle
    while True:
        rows = session.read([op.select("Interface", [], ["name", "error"])])[0]
        errors = {row["name"]: row["error"] for row in rows if row["error"]}
        bad = [(nic, errors[nic.name]) for nic in nics if nic.name in errors]
        if not bad or time.monotonic() >= deadline:
            return bad
        time.sleep(LOOK)


def not_usable(bad: list[tuple[Nic, str]], nics: list[Nic]) -> NotReached:
    """The error that says which of the NICs these are."""
    texts = [f"{_label(nic)}: {error}" for nic, error in bad]
    return NotReached(
        f"ovs-vswitchd cannot use {_count([nic for nic, _error in bad], nics)}: {_list(texts)}. The Open_vSwitch database was updated. "
        "Fix the cause (see the ovs-vswitchd log), then run the task again."
    )


def wait_until_up(session: Session, nics: list[Nic], timeout: float) -> None:
    """Wait until ovn-controller has the flows of all NICs in place. Raises NotReached, naming those that it has not."""
    patience = min(PATIENCE, timeout)
    if _come_up(session, nics, patience):
        return
    with reminded(session, [nic.name for nic in _still_down(session, nics)]):
        if _come_up(session, nics, timeout - patience):
            return
    down = _still_down(session, nics)
    if down:
        raise NotReached(
            f"after {timeout} s ovn-controller has not brought up {_count(down, nics)}: {_list([_label(nic) for nic in down])}. "
            f"{NO_MODULE if _lacks_kernel_module(session) else CHECK_CONTROLLER} "
            "The changes were kept. Run the task again after fixing the cause."
        )


def _lacks_kernel_module(session: Session) -> bool:
    """Return whether ovs-vswitchd has failed to create a bridge in the kernel datapath, and that datapath's module is not loaded."""
    bridges = session.read([op.select("Bridge", [], ["datapath_type", "datapath_id"])])[0]
    return not KERNEL_MODULE.exists() and any(row["datapath_type"] in ("", "system") and not row["datapath_id"] for row in bridges)


def _come_up(session: Session, nics: list[Nic], timeout: float) -> bool:
    def all_up(tables: dict) -> bool:
        return not _down(nics, {row.name: row.external_ids for row in tables["Interface"]})

    return bool(watch_until(session, {"Interface": ["name", "external_ids"]}, all_up, timeout))


def _still_down(session: Session, nics: list[Nic]) -> list[Nic]:
    rows = session.read([op.select("Interface", [], ["name", "external_ids"])])[0]
    return _down(nics, {row["name"]: row["external_ids"] for row in rows})


def _down(nics: list[Nic], installed: dict[str, dict]) -> list[Nic]:
    return [nic for nic in nics if installed.get(nic.name, {}).get(INSTALLED) != "true"]


def _label(nic: Nic) -> str:
    return f"{nic.iface_id} (interface {nic.name})"


def _count(some: list[Nic], nics: list[Nic]) -> str:
    return f"{len(some)} of {len(nics)} NICs" if len(nics) > 1 else "the NIC"


def _list(texts: list[str]) -> str:
    more = f"; and {len(texts) - NAMED} more" if len(texts) > NAMED else ""
    return "; ".join(texts[:NAMED]) + more
