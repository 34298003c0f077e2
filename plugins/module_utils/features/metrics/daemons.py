# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Metrics of ovn-northd, ovn-controller and the local Open vSwitch."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from ...cluster.status import read_northd
from ...health.daemons import CONTROLLER, NORTHD, VERSION, Daemon, awaits_flow_restore, find_daemon, select
from ...health.openflow import open_bridge
from ...ovsdb import operations as op
from ...ovsdb.transport import TIMEOUTS
from ...system.commands import run
from .exposition import Sample, sample
from .nics import nic_counters

NORTHD_STATES = {"standby": 0, "active": 1, "paused": 2}
COUNTERS = [
    "stream_open",
    *(f"txn_{name}" for name in ("success", "error", "uncommitted", "unchanged", "incomplete", "aborted", "try_again")),
]
CONTROLLER_COUNTERS = [
    *COUNTERS,
    "lflow_run",
    "rconn_sent",
    "rconn_queued",
    "rconn_discarded",
    "rconn_overflow",
    "vconn_open",
    "vconn_sent",
    "vconn_received",
    "netlink_sent",
    "netlink_received",
    "netlink_recv_jumbo",
    "netlink_overflow",
    "packet_in",
    "packet_in_drop",
]
STOPWATCHES = {
    "ovn_northd_loop",
    "ovnnb_db_run",
    "ovnsb_db_run",
    "build_flows_ctx",
    "clear_lflows_ctx",
    "build_lflows",
    "lflows_lbs",
    "lflows_ports",
    "lflows_dp_groups",
    "lflows_datapaths",
    "lflows_igmp",
    "bfd_run",
    "flow_installation",
    "flow_generation",
    "if_status_mgr_run",
    "if_status_mgr_update",
    "pinctrl_run",
    "ofctrl_seqno_run",
    "patch_run",
    "ct_zone_commit",
}
SECONDS = {"": 1, "msec": 1e-3, "usec": 1e-6, "nsec": 1e-9}
# Metrics that show a chassis setting as a label: the metric, the label and the key in external_ids.
SETTINGS = (
    ("encap_ip", "ipaddress", "ovn-encap-ip"),
    ("encap_type", "type", "ovn-encap-type"),
    ("sb_connection_method", "connection_method", "ovn-remote"),
    ("bridge_mappings", "mapping", "ovn-bridge-mappings"),
)


def responding(run_folder: str, name: str, timeout: float) -> Daemon | None:
    """Return the daemon, or None if it is stopped or hangs."""
    try:
        return find_daemon(run_folder, name, timeout)
    except TIMEOUTS:
        return None


def northd_metrics(settings: dict[str, Any]) -> Iterator[Sample]:
    """Yield the metrics of ovn-northd."""
    northd = responding(settings["run_folder"], NORTHD, settings["timeout"])
    state = NORTHD_STATES[read_northd(northd.ask("status"))] if northd else -1
    yield sample("northd_status", "State of ovn-northd: -1 not responding, 0 standby, 1 active, 2 paused.", state)
    for short, database in (("nb", "northbound"), ("sb", "southbound")):
        yield sample(
            f"northd_{short}_connection_status",
            f"Whether ovn-northd is connected to the {database} database.",
            bool(northd and northd.is_connected(f"{short}-connection-status")),
        )
    if northd:
        yield from _statistics("northd", northd, [*COUNTERS, "pstream_open"])


def controller_metrics(settings: dict[str, Any]) -> Iterator[Sample]:
    """Yield the metrics of ovn-controller."""
    controller = responding(settings["run_folder"], CONTROLLER, settings["timeout"])
    yield sample(
        "controller_southbound_database_connected",
        "Whether ovn-controller responds and is connected to the southbound database.",
        bool(controller and controller.is_connected("connection-status")),
    )
    if controller:
        yield from _statistics("controller", controller, CONTROLLER_COUNTERS)


def _statistics(prefix: str, daemon: Daemon, counters: Iterable[str]) -> Iterator[Sample]:
    """Yield the version, coverage counters and stopwatches of a daemon."""
    library = "".join(VERSION.findall(daemon.ask("version"))[1:2])
    yield sample(
        f"{prefix}_build_info",
        "Always 1. The labels are the versions of the daemon and of its Open vSwitch library.",
        1,
        version=daemon.version,
        ovs_lib_version=library,
    )
    totals = {name: int(total) for name, total in re.findall(r"^(\w+) .* total: (\d+)$", daemon.ask("coverage/show"), re.MULTILINE)}
    totals["packet_in"] = totals.get("flow_extract", 0)
    totals["packet_in_drop"] = sum(total for name, total in totals.items() if name.startswith("pinctrl_drop_"))
    for name in counters:
        yield sample(f"{prefix}_{name}", f"Number of {name} events since the daemon started.", totals.get(name, 0))
    for section in daemon.ask("stopwatch/show").split("Statistics for '"):
        name = section.partition("'")[0].replace("-", "_")
        for title, value, unit in re.findall(r"^ +([\w ]+): ([\d.]+) ?(\w*)$", section, re.MULTILINE) if name in STOPWATCHES else ():
            statistic = title.lower().replace("average", "avg").replace(" ", "_")
            yield sample(
                f"{prefix}_{name}_{statistic}",
                f"{title} of the measured run times of {name}{', in seconds' if unit else ''}.",
                float(value) * SECONDS[unit],
            )


def switch_metrics(settings: dict[str, Any]) -> Iterator[Sample]:
    """Yield the chassis settings, the tunnels, the traffic of NICs and the size of the integration bridge."""
    folder, timeout = settings["ovs_run_folder"], settings["timeout"]
    vswitchd = responding(folder, "ovs-vswitchd", timeout)
    yield sample("vswitchd_up", "Whether ovs-vswitchd responds.", bool(vswitchd))
    if not vswitchd:
        return
    roots, patches, geneve, monitored = select(
        Path(folder, "db.sock"),
        timeout,
        "Open_vSwitch",
        op.select("Open_vSwitch", [], ["external_ids", "other_config"]),
        *(op.select("Interface", [["type", "==", kind]], ["name"]) for kind in ("patch", "geneve")),
        op.select("Interface", [["bfd", "includes", ["map", [["enable", "true"]]]]], ["name", "options", "bfd_status"]),
    )
    keys = dict(roots[0]["external_ids"][1])
    for name, label, key in SETTINGS:
        yield sample(
            f"controller_{name}", f"Always 1. The label {label} is the value of the chassis setting {key}.", 1, **{label: keys.get(key, "")}
        )
    yield sample("controller_monitor_all", "Whether ovn-monitor-all is set.", keys.get("ovn-monitor-all") == "true")
    if "ovn-remote-probe-interval" in keys:
        yield sample(
            "controller_remote_probe_interval_seconds",
            "Probe interval of the southbound connection.",
            int(keys["ovn-remote-probe-interval"]) / 1000,
        )
    for row in monitored:
        yield sample(
            "controller_tunnel_bfd_up",
            "Whether the BFD session of a tunnel is up.",
            dict(row["bfd_status"][1]).get("state") == "up",
            interface=row["name"],
            remote_ip=dict(row["options"][1]).get("remote_ip", ""),
        )
    yield sample("controller_integration_bridge_geneve_ports", "Number of Geneve tunnel ports on the host.", len(geneve))
    yield sample(
        "controller_integration_bridge_patch_ports", "Number of patch ports on the host, counting both ends of each pair.", len(patches)
    )
    yield sample(
        "vswitchd_flow_restore_wait",
        "Whether flow-restore-wait stops the forwarding of new connections.",
        awaits_flow_restore(vswitchd, dict(roots[0]["other_config"][1]), keys),
    )
    yield from nic_counters(Path(folder, "db.sock"), timeout)
    socket = Path(folder, f"{keys.get('ovn-bridge', 'br-int')}.mgmt")
    with open_bridge(socket, timeout) as bridge:
        yield sample(
            "controller_integration_bridge_default_flows",
            "Number of table-miss flows on the integration bridge. It is 0 after a flush.",
            bridge.default_flows(),
        )
    command = ["ovs-ofctl", "--no-names", "--protocols=OpenFlow13,OpenFlow15", "dump-aggregate", f"unix:{socket}"]
    flows = run(*command, timeout=timeout).rpartition("flow_count=")[2]
    yield sample("controller_integration_bridge_openflow_total", "Number of OpenFlow rules on the integration bridge.", int(flows))
