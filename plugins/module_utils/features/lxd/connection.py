# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lxd_connection module: connect an LXD or Incus daemon to the OVN northbound database."""

from __future__ import annotations

import hashlib
import json
import os
import platform
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from ...errors import Fault, InvalidInput, Refused, Unreachable, first_few, having_done
from ...ovsdb.endpoint import parse_endpoints
from ...system.commands import CommandError
from ...system.files import create_directory, write_file
from ...system.units import Systemd
from .client import Client, Json, existing_sockets, feature_project, find_socket, identity

ARGUMENTS = {
    "socket": {"type": "path"},
    "endpoints": {"type": "list", "elements": "str"},
    "integration_bridge": {"type": "str", "default": "br-int"},
    "certificate_dir": {"type": "path"},
    "restart": {"type": "bool", "default": True},
    "force": {"type": "bool", "default": False},
    "skip_if_stopped": {"type": "bool", "default": False},
    "state": {"type": "str", "choices": ["present", "prepared", "absent"], "default": "present"},
    "timeout": {"type": "int", "default": 360},
}
RULES = {"required_if": [("state", "present", ["endpoints"]), ("state", "prepared", ["endpoints"])]}
CONNECTION, BRIDGE = "network.ovn.northbound_connection", "network.ovn.integration_bridge"
# These keys take precedence over the files.
INLINE_TLS = ("network.ovn.ca_cert", "network.ovn.client_cert", "network.ovn.client_key")
OVN_DIR = Path("/etc/ovn")
LINKS = {"cert_host": "cert.pem", "key_host": "key.pem", "ovn-central.crt": "authority.pem"}
# Stores the original values of the keys, the links that were created, and digests of the settings that were written and that
# Incus is known to have loaded.
RECORD = Path("/etc/overlay-ovn/lxd.json")
FORCE = "set force (ovn_lxd_force in playbooks) to true"


@dataclass(frozen=True)
class Settings:
    """Server configuration keys and the targets of the links in /etc/ovn. An empty string means unset."""

    config: dict[str, str]
    links: dict[str, str]

    def as_diff(self) -> dict[str, str]:
        return {key: value for key, value in (self.config | {str(OVN_DIR / name): to for name, to in self.links.items()}).items() if value}

    def digest(self) -> str:
        """Return a digest of everything that Incus reads only once per start."""
        files = [OVN_DIR / (self.links.get(name) or name) for name in LINKS]
        contents = b"".join(file.read_bytes() for file in files if file.exists())
        return hashlib.sha256(self.config[CONNECTION].encode() + contents).hexdigest()


def run_lxd_connection(params: Json, check_mode: bool) -> Json:
    """Run the module and return its result."""
    return (_disconnect if params["state"] == "absent" else _connect)(params, _load(), check_mode)


def run_check(params: Json, _check_mode: bool) -> Json:
    """Run the module in check mode. A missing record also counts as a difference, because a real run writes it without reporting a change."""
    result = run_lxd_connection(params, check_mode=True)
    if "server" in result and params["state"] == "present" and not result["changed"]:
        result["changed"] = _load().get("connection") != _wanted(params, {}).config[CONNECTION]
    return result


def _load() -> Json:
    try:
        return json.loads(RECORD.read_text(encoding="utf-8")) if RECORD.exists() else {}
    except ValueError:
        raise Refused(f"{RECORD} is corrupt. Restore it, or delete it and connect the daemon again.") from None


def _connect(params: Json, record: Json, check_mode: bool) -> Json:
    wanted = _wanted(params, record)
    if params["skip_if_stopped"] and not any(_answers(Client(path, params["timeout"])) for path in existing_sockets(params["socket"])):
        return {
            "changed": False,
            "restarted": False,
            "warnings": [
                f"LXD or Incus is not running on {platform.node()}, so its OVN settings were not updated. Start it, and run the playbook again."
            ],
        }
    client = Client(find_socket(params["socket"]), params["timeout"])
    server = client.get()
    _require_cluster_address(server)
    current = _current(client, wanted.links)
    faults = _tls_faults(server["config"], current, wanted, record)
    if not params["force"]:
        faults += _other_database_faults(client, current, wanted, record)
    if faults:
        raise InvalidInput(faults)
    facts = {"server": identity(server), "required_members": _required_members(client, server, current, wanted, record)}
    with_links = Settings(current.config, {name: target or current.links[name] for name, target in wanted.links.items()})
    started = {"original": current.config, **record, "socket": client.path, "links": record.get("links", {}) | with_links.links}
    if params["state"] == "prepared":
        if not check_mode and current != with_links:
            _save(started)
            _write_links(current, with_links)
        return {**_result(current, with_links, False, False), **facts}
    digest = wanted.digest()
    is_incus, moved = identity(server)["product"] == "incus", current.config[CONNECTION] != wanted.config[CONNECTION]
    needs_restart = is_incus and (moved or record.get("loaded") != digest)
    # A restart that is left to the user is reported once, but stays pending for a later run that may restart Incus.
    stale = needs_restart and (params["restart"] or moved or record.get("written") != digest)
    # The daemon works with a copy of the stored keys, which differs after a failed update.
    if current.config == wanted.config:
        current = Settings({key: server["config"].get(key, "") for key in wanted.config}, current.links)
    result = {**_result(current, wanted, stale, params["restart"]), **facts}
    if check_mode or record.get("connection") == wanted.config[CONNECTION] and not result["changed"]:
        return result
    _save({**started, "written": None, "loaded": None})
    with having_done("The daemon's OVN settings may be incomplete. Its other settings are unchanged."):
        _write_links(current, with_links)
        if current.config != wanted.config:
            _write_config(client, wanted.config)
        _write_links(with_links, wanted)
        if result["restarted"]:
            _restart_incus(params["timeout"])
    loaded = None if needs_restart and not result["restarted"] else digest
    _save({**started, "written": digest, "loaded": loaded, "connection": wanted.config[CONNECTION]})
    return result


def _disconnect(params: Json, record: Json, check_mode: bool) -> Json:
    if not record:
        return {"changed": False, "restarted": False}
    client = Client(params["socket"] or record["socket"], params["timeout"])
    has_socket = bool(existing_sockets(client.path))
    server = client.get() if has_socket and _answers(client) else None
    if has_socket and not server and not params["force"]:
        raise Unreachable(f"LXD or Incus does not answer on {client.path}, and may still have OVN networks. Start the daemon, or {FORCE}.")
    if server and not params["force"] and (networks := _ovn_networks(client)):
        raise InvalidInput(
            [
                Fault(
                    "state",
                    (
                        f"LXD or Incus still has the OVN networks {first_few(networks)}, and could no longer start instances on them. "
                        f"Delete the networks in LXD or Incus first, or {FORCE}."
                    ),
                )
            ]
        )
    links = _own_links(record)
    if server:
        _require_cluster_address(server)
    current = _current(client if server else None, links)
    # The keys apply to a whole cluster, whose other members may still need them.
    wanted = Settings(record["original"] if server and not identity(server)["clustered"] else current.config, links)
    result = {**_result(current, wanted, bool(server and identity(server)["product"] == "incus"), params["restart"]), "changed": True}
    if has_socket and not server:
        result["warnings"] = [f"LXD or Incus is not running on {platform.node()}, so it keeps its settings {CONNECTION} and {BRIDGE}."]
    if not check_mode:
        with having_done("The daemon's OVN settings may be partly removed."):
            if current.config != wanted.config:
                _restore_config(client, wanted.config)
            _write_links(current, wanted)
            if result["restarted"]:
                _restart_incus(params["timeout"])
        RECORD.unlink()
    return result


def _answers(client: Client) -> bool:
    """Return whether the daemon is running. A stopped daemon can leave its socket file behind."""
    try:
        client.get()
    except Unreachable:
        return False
    return True


def _wanted(params: Json, record: Json) -> Settings:
    endpoints = ",".join(map(str, parse_endpoints(params["endpoints"], "endpoints")))
    # The daemons do not store a key that has its default value.
    config = {CONNECTION: endpoints, BRIDGE: "" if params["integration_bridge"] == "br-int" else params["integration_bridge"]}
    if not params["certificate_dir"]:
        return Settings(config, _own_links(record))
    # Relative links also resolve if the daemon sees /etc/ovn under another path.
    return Settings(config, {name: os.path.relpath(Path(params["certificate_dir"], file), OVN_DIR) for name, file in LINKS.items()})


def _current(client: Client | None, links: dict[str, str]) -> Settings:
    config = client.stored_config(CONNECTION, BRIDGE) if client else {}
    # The database keeps the default value of a key that was unset, whereas the API omits it.
    return Settings(
        {key: "" if (key, value) == (BRIDGE, "br-int") else value for key, value in config.items()}, {name: _target(name) for name in links}
    )


def _require_cluster_address(server: Json) -> None:
    """Reject a cluster member whose local configuration was erased. It works only until its next restart."""
    daemon = identity(server)
    if daemon["clustered"] and not server["config"].get("cluster.https_address"):
        raise Refused(
            f"The cluster member {daemon['name']} has lost its setting cluster.https_address and would not start again. Do not restart it. "
            f"Restore the address that 'cluster list' shows: {'incus admin' if daemon['product'] == 'incus' else 'lxd'} sql local "
            "\"INSERT OR IGNORE INTO config (key, value) VALUES ('cluster.https_address', 'ADDRESS:PORT'), "
            "('core.https_address', 'ADDRESS:PORT')\". Then review the other server settings, which may also be lost."
        )


def _required_members(client: Client, server: Json, current: Settings, wanted: Settings, record: Json) -> list[str]:
    """Return all cluster members if the new endpoints are the first that need the members' certificates or chassis."""
    old, new = current.config[CONNECTION], wanted.config[CONNECTION]
    connected = old == new or old and record.get("connection") and ("ssl:" in old or "ssl:" not in new)
    if connected or not identity(server)["clustered"]:
        return []
    return sorted(member["server_name"] for member in client.items("cluster", "members"))


def _target(name: str) -> str:
    return os.readlink(OVN_DIR / name) if (OVN_DIR / name).is_symlink() else ""


def _own_links(record: Json) -> dict[str, str]:
    """Return the links that this module created and nobody has replaced, each marked for deletion."""
    return {name: "" for name, target in record.get("links", {}).items() if target and _target(name) == target}


def _tls_faults(config: Json, current: Settings, wanted: Settings, record: Json) -> list[Fault]:
    """Reject certificates that the daemon already has from another source."""
    if not any(wanted.links.values()):
        return []
    files = [
        str(OVN_DIR / name)
        for name, target in wanted.links.items()
        if os.path.lexists(OVN_DIR / name) and current.links[name] != target and name not in _own_links(record)
    ]
    keys = [key for key in INLINE_TLS if config.get(key)]
    return [
        Fault("certificate_dir", message)
        for found, message in (
            (
                files,
                f"the daemon already has TLS files that the collection did not create: {', '.join(files)}. Move them to another directory.",
            ),
            (keys, f"the server configuration ({', '.join(keys)}) would override the certificate files. Unset these keys in LXD or Incus."),
        )
        if found
    ]


def _other_database_faults(client: Client, current: Settings, wanted: Settings, record: Json) -> list[Fault]:
    """Reject a switch to unrelated database servers, which would not have the daemon's networks."""
    old, new = current.config[CONNECTION], wanted.config[CONNECTION]
    old_servers, new_servers = ({endpoint.partition(":")[2] for endpoint in text.split(",")} for text in (old, new))
    if old_servers & new_servers or old == record.get("connection") or not (networks := _ovn_networks(client)):
        return []
    return [
        Fault(
            "endpoints",
            (
                f"LXD or Incus stores the OVN networks {first_few(networks)} in the database at {old or 'the local socket'}, not at {new}. "
                f"Use the daemon's current endpoints. If both lead to the same database, {FORCE}."
            ),
        )
    ]


def _ovn_networks(client: Client) -> list[str]:
    projects = sorted({feature_project(project, "networks") for project in client.items("projects")})
    return [
        f"{project}/{each['name']}" for project in projects for each in client.items("networks", project=project) if each["type"] == "ovn"
    ]


def _result(current: Settings, wanted: Settings, stale: bool, restart: bool) -> Json:
    result: Json = {"changed": current != wanted or stale, "restarted": stale and restart}
    if result["changed"]:
        result["diff"] = [
            {"before": current.as_diff(), "after": wanted.as_diff() | ({"incus.service": "restarted"} if stale and restart else {})}
        ]
    if stale and not restart:
        result["warnings"] = ["Incus keeps its previous OVN endpoints and certificate until you run: systemctl restart incus.service"]
    return result


def _save(record: Json) -> None:
    create_directory(RECORD.parent)
    write_file(RECORD, json.dumps(record))


def _write_links(current: Settings, wanted: Settings) -> None:
    for name, target in wanted.links.items():
        if current.links[name] != target:
            (OVN_DIR / name).unlink(missing_ok=True)
            if target:
                OVN_DIR.mkdir(exist_ok=True)
                (OVN_DIR / name).symlink_to(target)


def _write_config(client: Client, config: dict[str, str]) -> None:
    try:
        client.update_config(config)
    except Refused as exc:
        # Incus reverts only its database. An update without changes makes every member discard the rejected values.
        with suppress(Refused, Unreachable):
            client.update_config(client.stored_config(*config))
        raise Refused(
            f"{exc.reason} Check that the daemon can reach both OVN databases. In a cluster, every member must be a chassis "
            "with a client certificate (in playbooks, a host of the group ovn_lxd)."
        ) from exc


def _restore_config(client: Client, config: dict[str, str]) -> None:
    try:
        client.update_config(config)
    except Refused:
        # Incus rejects an endpoint that it cannot reach. That includes its default, a socket that only central hosts have.
        client.store_config(CONNECTION, config[CONNECTION])
        client.update_config(config)


def _restart_incus(timeout: int) -> None:
    """Restart only the daemon. Its instances and networks keep running."""
    try:
        Systemd(timeout).restart("incus.service")
    except CommandError as exc:
        raise Refused(f"Cannot restart Incus: {exc.reason} Look for the cause with: journalctl -u incus.service") from exc
