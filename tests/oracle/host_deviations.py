# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where our rows of a host differ from the recorded ones on purpose, and why."""

from __future__ import annotations

from .deviations import Deviation


def _without_marks(row: dict) -> None:
    ids = row.get("external_ids", {})
    row["external_ids"] = {key: value for key, value in ids.items() if not key.startswith("overlay_") and key != "ovn-localnet-port"}


def _one_is_no_list(row: dict) -> None:
    """Without patches a list of ports can be a list of one."""
    ports = [port for port in row.get("ports", []) if "<Port:patch-" not in port] if isinstance(row.get("ports"), list) else None
    if ports is not None:
        row["ports"] = ports[0] if len(ports) == 1 else ports


def _without_type(row: dict) -> None:
    if row.get("type") == "internal":
        del row["type"]


HOST_DEVIATIONS = [
    Deviation(None, "The collection records the uplink name and the original interface settings in `external_ids` of "
              "the uplink's bridges and ports. Unlike in LXD and Incus, deleting the uplink restores those interface "
              "settings.", _without_marks),
    Deviation("Bridge", "No deviation: patches are ovn-controller's.", _one_is_no_list),
    Deviation("Interface", "The collection gives a bridge's local interface the type `internal`, like ovs-vsctl and LXD. Incus leaves "
              "the interface type empty.",
              _without_type, "incus"),
]
