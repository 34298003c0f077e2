# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive database endpoints, the host for database tasks and ovn-ctl options from the inventory."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import product
from pathlib import PurePosixPath

from ...module_utils.cluster.places import ADMIN_PORT
from ...module_utils.errors import Fault, first_few
from ...module_utils.inventory.hosts import NOTHING, address, facts_of, reached_by, told
from ..runtime import run_state
from .addresses import CENTRAL_FALLBACKS, connection_address
from .distributions import PACKAGES, lacks_central

PORTS = {"northbound": 6641, "southbound": 6642}
SOCKETS = {"northbound": "unix:/var/run/ovn/ovnnb_db.sock", "southbound": "unix:/var/run/ovn/ovnsb_db.sock"}
# Chassis certificates are accepted by the southbound database but not by the northbound database.
TRUSTED = {"nb-db": "authority.pem", "sb-db": "ca.pem", "northd": "authority.pem"}
KEYS = ("nb", "sb")


def central_databases(hostvars: Mapping[str, Mapping], hosts: Iterable[str], tls: bool) -> dict:
    """Return the hosts' C(addresses), their bracketed forms (C(places)), the client endpoints and the C(admin) endpoints without RBAC."""
    addresses = {host: _address(host, hostvars[host]) for host in hosts}
    places = {host: bracketed(each) for host, each in addresses.items()}
    # Return all endpoints or none: a client with a partial list is disconnected when those servers fail.
    known = [] if "" in places.values() else places.values()
    endpoints = {name: [f"{'ssl' if tls else 'tcp'}:{place}:{port}" for place in known] for name, port in PORTS.items()}
    sockets = {name: [endpoint] for name, endpoint in SOCKETS.items()}
    unbound = {**endpoints, "southbound": [f"ssl:{place}:{ADMIN_PORT}" for place in known]} if tls else endpoints
    return {"addresses": addresses, "places": places, **endpoints, "admin": unbound if len(places) > 1 else sockets}


def _address(host: str, variables: Mapping) -> str:
    """Return ovn_central_address, otherwise the connection address if the host has it, otherwise the default IPv4 address."""
    if isinstance(variables.get("ovn_central_address"), NOTHING):
        return ""
    if connection := connection_address(host, variables, "ovn_central_address"):
        return run_state.load(CENTRAL_FALLBACKS, {}).get(host, connection)
    return address(told(variables, "ovn_central_address", reached_by(host, variables)), variables)


def bracketed(place: str) -> str:
    return f"[{place}]" if ":" in place else place


def northbound_hosts(
    hostvars: Mapping[str, Mapping],
    hosts: Iterable[str],
    lost: Collection[str] = (),
    configured: str | None = None,
    *,
    unusable: Collection[str] = (),
) -> dict:
    """Return the central hosts in order of preference for database tasks (C(hosts)).

    C(missing) means that no reachable host has a database yet, and C(found) that one is known to have OVN. C(lost) lists the hosts that
    failed or became unreachable in this run, and C(configured) is a host that is known to have the databases. C(unusable) lists the
    hosts that lack a listener or certificate which check mode only predicted.
    """
    known = {host: hostvars[host] for host in hosts}
    answering = [
        host
        for host in sorted(known, key=lambda host: host != configured)
        if host not in lost and (host == configured or {"default_ipv4", PACKAGES} & facts_of(known[host]).keys())
    ]
    ready = [host for host in answering if host not in unusable and not _is_empty(known[host])]
    found = bool(ready) and (ready[0] == configured or PACKAGES in facts_of(known[ready[0]]))
    return {"hosts": list(dict.fromkeys([*ready, *answering, *known])), "missing": bool(answering) and not ready, "found": found}


def _is_empty(variables: Mapping) -> bool:
    """Return whether this run found the host without a usable database. A host that was not inspected is assumed to have one."""
    return lacks_central(variables) or not (variables.get("__common_database") or {}).get("stat", {}).get("exists", True)


def tls_faults(variables: Mapping) -> Iterator[Fault]:
    """Yield errors for settings that conflict with TLS. C(uncertified) is a host for northbound tasks that gets no certificate."""
    for name in ("ovn_northbound_connection", "ovn_southbound_connection"):
        if "tcp:" in str(variables.get(name)):
            yield Fault(name, "the endpoint uses tcp:, but the databases use TLS. Use ssl:, or set ovn_tls: false.")
    if variables.get("ovn_ovs_ssl"):
        yield Fault(
            "ovn_ovs_ssl",
            (
                f"setting this variable would replace the certificate that ovn-controller on {first_few(variables['ovn_ovs_ssl'])} uses to "
                "connect to OVN. Set your own certificates in ovn_pki_files instead. "
                "If the databases are managed externally, set ovn_tls: false."
            ),
        )
    if variables.get("uncertified"):
        yield Fault(
            "ovn_northbound_host",
            (
                f"{variables['uncertified']} has no client certificate for the northbound database. "
                "Add the host to the group ovn_clients, or set ovn_ca_cert, ovn_certificate and ovn_private_key."
            ),
        )


def central_faults(options: Iterable[str], place: str, tls: bool = False) -> list[str]:
    """Return validation errors for the ovn-ctl options of a host that listens on C(place)."""
    return [fault for option in options for fault in _faults(option, place, tls)]


def _faults(option: str, place: str, tls: bool) -> Iterator[str]:
    """Validate one option. systemd splits options at whitespace, and the roles rely on fixed addresses and ports."""
    places = {
        **dict.fromkeys(("--db-nb-addr", "--db-sb-addr"), (bracketed(place), f"[{place}]")),
        **{f"--db-{name[0]}b-port": (str(port),) for name, port in PORTS.items()},
    }
    name, _equals, value = option.partition("=")
    if not re.match("--[a-z]", option):
        yield f'"{option}" does not begin with --'
    elif re.search(r"""[\s"'`$\\]""", option):
        yield f'"{option}" contains whitespace, a quote, a dollar sign or a backslash, which cannot be passed to ovn-ctl'
    elif re.match("--db-[ns]b-cluster-", name):
        yield f'"{option}" could bootstrap a second RAFT cluster; define the members with the group ovn_central instead'
    elif tls and name.endswith("-create-insecure-remote") and value != "no":
        yield f'"{option}" allows unauthenticated access to a database; if you intend that, set ovn_tls: false'
    elif name in places and value not in places[name]:
        yield f'"{option}" differs from the value that the roles connect to, {places[name][0]}; to change the address, set ovn_central_address'


def central_listeners(options: Collection[str]) -> list[dict]:
    """Return the databases whose listening ports the role can wait for."""
    every = [{"key": f"{name[0]}b", "name": name, "port": port, "unit": f"ovn-ovsdb-server-{name[0]}b"} for name, port in PORTS.items()]
    return [each for each in every if f"--db-{each['key']}-create-insecure-remote=no" not in options]


def central_arguments(place: str, others: Iterable[str], certificates: str, tls: bool) -> list[str]:
    """Return the ovn-ctl options of the host at C(place). Without TLS, C(certificates) is used to reach members that still use it."""
    arguments = []
    for key in KEYS:
        arguments += [f"--db-{key}-addr={place}", f"--db-{key}-create-insecure-remote={'no' if tls else 'yes'}"]
    for daemon, trusted in TRUSTED.items() if certificates else ():
        files = {"key": "key.pem", "cert": "cert.pem", "ca-cert": trusted}
        arguments += [f"--ovn-{daemon}-ssl-{what}={PurePosixPath(certificates, file)}" for what, file in files.items()]
    # With a remote address, a server without a database file joins the cluster instead of bootstrapping a second one.
    for other, key in product(list(others)[:1], KEYS):
        for side, where in (("local", place), ("remote", other)):
            arguments += [f"--db-{key}-cluster-{side}-addr={where}", f"--db-{key}-cluster-{side}-proto={'ssl' if tls else 'tcp'}"]
    return arguments
