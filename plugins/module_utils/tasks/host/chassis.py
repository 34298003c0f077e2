# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host as an OVN chassis: what ovn-controller(8) reads in the host's Open_vSwitch row, typed and merged."""

from __future__ import annotations

import os
from dataclasses import replace

from ...arguments import APPEND, OPEN_VSWITCH, REPLACE, STATE, TLS, endpoints, merge
from ...connect import Connection
from ...errors import InvalidInput, Unreachable, having_done
from ...firewall.firewalld import firewalld_warnings
from ...firewall.ports import TUNNEL_PORTS
from ...host.chassis import keys as chassis_keys
from ...host.chassis.encapsulation import encapsulation_warnings
from ...host.chassis.identity import file_steps, host_warnings, identity_faults, override_faults, rivals, stale_rows, was_chassis
from ...host.chassis.integration import moving_faults
from ...host.chassis.release import installed_version, pinning_faults, release_faults, release_warnings, shadow_warnings
from ...host.chassis.southbound import (
    Known,
    at_a_glance,
    by_remote,
    is_registered,
    known_chassis,
    remove_chassis,
    require_endpoints,
    wait_for_chassis,
)
from ...host.chassis.spec import DEFAULTS, Chassis, chassis_want, completed, read_chassis
from ...host.links.names import uplink_bridge
from ...host.ovs import underlay
from ...host.ovs.apply import apply_host, host_database, joined
from ...host.ovs.bridges import MAPPINGS, bridge_faults, mapping_warnings, split_mappings
from ...model.edits import Merge
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from .chassis_absent import run_absent

# What says how the host shall be, and nothing of how to get there.
WISHES = merge(
    chassis_keys.ARGUMENTS,
    {"external_ids": {"type": "dict"}, "other_config": {"type": "dict"}},
    REPLACE,
    APPEND,
)
ARGUMENTS = merge(
    WISHES,
    {
        "force": {"type": "bool", "default": False},
        "rbac": {"type": "bool", "default": False},
        "system_id_file": {"type": "path", "default": "/etc/openvswitch/system-id.conf"},
        "sb_connection": endpoints("OVN_SB_DB", None),
        "wait": {"type": "bool", "default": False},
        "wait_timeout": {"type": "int", "default": 60},
    },
    TLS,
    STATE,
    OPEN_VSWITCH,
)
# Settings that ovs-vswitchd reads only when it starts.
READ_AT_START = ("hw-offload",)
UNCHECKED = "Could not check whether another host has this system-id or tunnel address"


def run_chassis(params: dict, check_mode: bool) -> dict:
    """The result of the module: what changed, and the chassis' name."""
    chassis = read_chassis(params)
    with host_database(params) as session:
        now = host_row(session)
        if params["state"] == "absent":
            bridge = chassis.bridge or now["external_ids"].get("ovn-bridge") or DEFAULTS["ovn-bridge"]
            return run_absent(session, replace(chassis, bridge=bridge), now["external_ids"], params, check_mode)
        return _present(session, completed(chassis, now["external_ids"]), now, params, check_mode)


def host_row(session: Session) -> dict:
    """The maps of the host's row."""
    rows = session.read([op.select("Open_vSwitch", [], list(chassis_keys.COLUMNS))])[0]
    return rows[0] if rows else {column: {} for column in chassis_keys.COLUMNS}


def _present(session: Session, chassis: Chassis, row: dict, params: dict, check_mode: bool) -> dict:
    now, version = row["external_ids"], installed_version()
    if not params["sb_connection"]:
        require_endpoints("remote", list(chassis.remote), "to check for duplicate chassis. Set remote.")
    connection = Connection.of(params)
    known, unasked = _ask_southbound(connection, chassis)
    if unasked and check_mode and params["certificate"] and not os.path.exists(params["certificate"]):
        unasked = [f"{UNCHECKED}: the certificate {params['certificate']} does not exist yet."]
    south = by_remote(connection, chassis.remote)
    faults = identity_faults(chassis, now, known) + override_faults(chassis)
    impossible = release_faults(params, version) + moving_faults(session, now, chassis.bridge)
    impossible += bridge_faults(session, "integration_bridge", chassis.bridge)
    impossible += pinning_faults(now, Merge(chassis.external_ids).apply(now))
    if impossible or faults and not params["force"]:
        raise InvalidInput(impossible + faults)
    result = apply_host(
        session, params, check_mode,
        lambda database: chassis_want(database, chassis),
        before=file_steps(params["system_id_file"], chassis.system_id),
    )
    replaced = was_chassis(chassis, now) | (rivals(chassis, now, known) if faults and known else set())
    stale = stale_rows(chassis, now, known) if params["rbac"] and known else set()
    if faults and known and not params["rbac"]:
        with having_done(
            "The chassis settings were applied, but the southbound database still has other chassis with the same name or address."
        ):
            result = joined(result, remove_chassis(south, params["owner"], check_mode, lambda all_known: rivals(chassis, now, all_known)))
    registered = is_registered(known or [], chassis.system_id, chassis.encap_ip)
    if params["wait"] and not check_mode and not stale:
        wait_for_chassis(south, chassis.system_id, chassis.encap_ip, params["wait_timeout"], matches_northd=params["match_northd_version"])
        unasked, registered = [], True
    restart = _restart_warnings(chassis, row["other_config"])
    warnings = unasked + release_warnings(params, version) + shadow_warnings(params, now, chassis.system_id) + restart
    warnings += host_warnings(chassis) + mapping_warnings(session) + chassis_keys.unknown_key_warnings(params, chassis.system_id)
    encap_types = Merge(chassis.external_ids).apply(now).get("ovn-encap-type", "")
    peers = sorted(address for each in known or () if each.name != chassis.system_id for address in each.ips)
    warnings += firewalld_warnings(dict.fromkeys(peers, [port for name, port in TUNNEL_PORTS.items() if name in encap_types]))
    warnings += encapsulation_warnings(Merge(chassis.external_ids).apply(now), chassis.system_id)
    warnings += _underlay_warnings(session, connection, chassis, params["datapath_type"])
    told = {"system_id": chassis.system_id, "replaced": sorted(replaced), "ovn_version": version, "restart_needed": bool(restart)}
    return {**result, **told, "registered": registered, "stale": sorted(stale), "uplinks": _uplinks(now), "warnings": warnings}


def _underlay_warnings(session: Session, connection: Connection, chassis: Chassis, datapath_type: str | None) -> list[str]:
    """A single chassis needs no tunnels. The database is read again, because other hosts may have registered while this task ran."""
    unbridged = underlay.unbridged_addresses(session, chassis.bridge, chassis.encap_ip, datapath_type)
    if not unbridged or all(each.name == chassis.system_id for each in _ask_southbound(connection, chassis)[0] or ()):
        return []
    return [f"The tunnels of {chassis.system_id} will fail: {underlay.PROBLEM.format(address=address, interface=interface)}. {underlay.REMEDY}"
            for address, interface in unbridged.items()]


def _uplinks(now: dict) -> list[str]:
    """The uplinks that the host has bridges of ours for, and nobody else's."""
    return sorted(name for name, bridge in split_mappings(now.get(MAPPINGS, "")).items() if bridge == uplink_bridge(name))


def _restart_warnings(chassis: Chassis, now: dict) -> list[str]:
    """What the task changes and that ovs-vswitchd does not see while it runs."""
    after = Merge(chassis.other_config).apply(now)
    names = [name for name in READ_AT_START if _is_on(now, name) != _is_on(after, name)]
    return [(
        f"{name} takes effect when ovs-vswitchd is restarted. "
        "Run systemctl restart openvswitch-switch (the unit is openvswitch on some distributions). The restart interrupts traffic on this host."
    ) for name in names]


def _is_on(settings: dict, name: str) -> bool:
    return str(settings.get(name, "false")).lower() == "true"


def _ask_southbound(connection: Connection, chassis: Chassis) -> tuple[list[Known] | None, list[str]]:
    """The chassis that are registered. Where the database was not named, one that does not answer is only worth a warning."""
    try:
        return known_chassis(at_a_glance(connection, chassis.remote)), []
    except Unreachable as exc:
        if connection.sb:
            raise
        return None, [f"{UNCHECKED}: {exc.reason}"]
