# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lxd_info module: read the network configuration of all projects of an LXD or Incus daemon."""

from __future__ import annotations

from ...arguments import OPEN_VSWITCH_CONNECTION
from ...connect import Connection
from ...host.ovs.bridges import MAPPINGS, bridges, external_ids, ports_of, split_mappings
from .client import Client, Json, feature_project, find_socket, identity

ARGUMENTS = {"socket": {"type": "path"}, "resources": {"type": "bool", "default": True}, **OPEN_VSWITCH_CONNECTION}
SERVER_KEYS = ("network.ovn.northbound_connection", "network.ovn.integration_bridge", "core.bgp_asn", "core.bgp_routerid")
# Prefixes of further network settings. Only the names of these keys are returned, because a value can be a private key.
OTHER_SERVER_KEYS = ("network.", "core.bgp_", "core.dns_address", "core.syslog_socket")
PROJECT_KEYS = ("network.", "limits.networks", "restricted.networks.", "restricted.devices.nic")


def run_lxd_info(params: Json, _check_mode: bool) -> Json:
    """Run the module and return its result."""
    client = Client(find_socket(params["socket"]), params["timeout"])
    # In a cluster, member-specific keys are returned only if the request names the member.
    server = identity(client.get())
    member = {"target": server["name"]} if server["clustered"] else {}
    config = client.get(**member)["config"]
    server.update(
        socket=client.path,
        config={key: config[key] for key in SERVER_KEYS if key in config},
        other_keys=sorted(key for key in config if key.startswith(OTHER_SERVER_KEYS) and key not in SERVER_KEYS),
    )
    projects = client.items("projects")
    networks = [each for each in _across(client, projects, "networks", "networks") if each["managed"]]
    for network in networks if member else ():
        network["config"] = client.get("networks", network["name"], project=network["project"], **member)["config"]
    result = {"changed": False, "server": server, "chassis": _chassis(params), "networks": _with_ids(client, "networks", networks)}
    if params["resources"]:
        for network in networks:
            if network["type"] == "ovn" and network["status"] == "Created":
                network.update(_network_resources(client, network))
        result.update(_resources(client, projects))
        members = client.items("cluster", "members") if member else []
        result["members"] = {each["server_name"]: each["roles"] for each in members}
    return result


def _chassis(params: Json) -> Json:
    with Connection.of(params).open_vswitch() as session:
        settings, existing = external_ids(session), bridges(session)
        mappings = {
            name: {"bridge": bridge, "ports": sorted(ports_of(session, bridge))}
            for name, bridge in split_mappings(settings.get(MAPPINGS, "")).items()
            if bridge in existing
        }
    return {"system_id": settings.get("system-id"), "encap_ip": settings.get("ovn-encap-ip"), "mappings": mappings}


def _across(client: Client, projects: list[Json], feature: str, collection: str) -> list[Json]:
    """Return the resources of all projects once each. A project without the feature would repeat those of the default project."""
    owners = sorted({feature_project(project, feature) for project in projects})
    return [
        {**each, "project": owner}
        for owner in owners
        for each in sorted(client.items(collection, project=owner), key=lambda its: its["name"])
    ]


def _with_ids(client: Client, table: str, resources: list[Json]) -> list[Json]:
    """Add the database IDs, from which the daemon derives the names of OVN objects. The public API does not return them."""
    if resources:
        rows = client.select(f"SELECT p.name, t.name, t.id FROM {table} t JOIN projects p ON p.id = t.project_id")
        ids = {(project, name): number for project, name, number in rows}
        for each in resources:
            each["id"] = ids[each["project"], each["name"]]
    return resources


def _network_resources(client: Client, network: Json) -> Json:
    name, project = network["name"], network["project"]
    children = {
        child.replace("-", "_"): client.items("networks", name, child, project=project)
        for child in ("forwards", "load-balancers", "load-balancer-pools", "peers")
    }
    return {**children, "hwaddr": client.get("networks", name, "state", project=project)["hwaddr"]}


def _resources(client: Client, projects: list[Json]) -> Json:
    zones = {
        zone["name"]: zone for feature in ("networks", "networks.zones") for zone in _across(client, projects, feature, "network-zones")
    }
    network_projects = {project["name"]: feature_project(project, "networks") for project in projects}
    instances = [
        {**_instance(each), "project": name, "network_project": owner}
        for name, owner in sorted(network_projects.items())
        for each in client.items("instances", project=name)
    ]
    profiles = [
        {
            "name": each["name"],
            "project": each["project"],
            "network_project": network_projects[each["project"]],
            "nics": _nics(each["devices"]),
        }
        for each in _across(client, projects, "profiles", "profiles")
    ]
    return {
        "acls": _with_ids(client, "networks_acls", _across(client, projects, "networks", "network-acls")),
        "address_sets": _with_ids(client, "networks_address_sets", _across(client, projects, "networks", "network-address-sets")),
        "zones": [
            {**zone, "records": client.items("network-zones", name, "records", project=zone["project"])} for name, zone in zones.items()
        ],
        "instances": _with_ids(client, "instances", sorted(instances, key=lambda each: (each["project"], each["name"]))),
        "profiles": _with_ids(client, "profiles", profiles),
        "projects": [
            {"name": each["name"], "network_keys": sorted(key for key in each["config"] if key.startswith(PROJECT_KEYS))}
            for each in sorted(projects, key=lambda its: its["name"])
        ],
        "integrations": sorted(each["name"] for each in client.items("network-integrations")),
    }


def _instance(instance: Json) -> Json:
    """Return only the network settings of an instance, because its other keys can contain secrets."""
    nics, config = _nics(instance["expanded_devices"]), instance["config"]
    volatile = {nic: {key: value for key in ("hwaddr", "host_name") if (value := config.get(f"volatile.{nic}.{key}"))} for nic in nics}
    return {
        "name": instance["name"],
        "uuid": config.get("volatile.uuid"),
        "location": instance["location"],
        "status": instance["status"],
        "nics": nics,
        "volatile": volatile,
    }


def _nics(devices: Json) -> Json:
    return {name: device for name, device in devices.items() if device["type"] == "nic"}
