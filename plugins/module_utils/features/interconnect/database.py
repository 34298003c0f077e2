# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interconnect_database and interconnect_database_info tasks, which run on a host of the interconnection databases.

Each database host has its own CA, which signs only that host's certificate. The servers trust these CAs and the central CA of each site.
No site's database trusts a CA of another site, and no private key leaves its host.
"""

from __future__ import annotations

import ipaddress
import json
import shutil
import time
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ...cluster import member
from ...cluster.exchange import locked, tool
from ...cluster.files import CLUSTERED, STANDALONE, has_rows, read_file
from ...cluster.info import read_database
from ...cluster.places import IC_CLUSTER_PORTS, IC_DATABASES, IC_PORTS, Places, places
from ...cluster.schema import installed_version, served_version, version_findings
from ...cluster.status import ask_status
from ...errors import REST, Fault, InvalidInput, NotReached, Refused, Unreachable
from ...firewall.firewalld import ANY_CLIENT, firewalld_warnings
from ...ovsdb.endpoint import Endpoint
from ...ovsdb.session import Session
from ...pki import authority, identity
from ...pki.generations import CERTIFICATE, CURRENT, KEY, TRUSTED
from ...pki.openssl import certificates, own_files, read_certificate, without_keys
from ...system.files import SELINUX, remove_empty_directories
from ..host_integration import clean_up, exempt_from_needrestart
from .service import FOLDER, Host, Service, read, reject_unmanaged
from .state import read_gateways, read_switches

INFO_ARGUMENTS = {"timeout": {"type": "int", "default": 10}}
ARGUMENTS = {
    "address": {"type": "str"},
    "sites": {"type": "dict", "default": {}},
    "members": {"type": "dict"},
    "cluster": {"type": "list", "elements": "dict", "default": []},
    "renew": {"type": "bool", "default": False},
    "certificate_days": {"type": "int"},
    "convert": {"type": "bool", "default": False},
    "force": {"type": "bool", "default": False},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "timeout": {"type": "int", "default": 60},
}
RULES = {"required_if": [("state", "present", ["address"])]}
HOME = FOLDER / "database"
SETTINGS, SERVER, CA_NAME = HOME / "settings.json", HOME / "server", "interconnect"
CA_FILE = HOME / CA_NAME / CURRENT / CERTIFICATE
# The packaged services put a row into these tables when they first start.
GLOBAL_TABLES = ("IC_NB_Global", "IC_SB_Global")


def _params(spec: Mapping[str, Any], **given: Any) -> dict[str, Any]:
    """Return the parameters of another module: its defaults, overridden by C(given)."""
    return {**{name: option.get("default") for name, option in spec.items()}, **given}


def _places(timeout: int) -> list[Places]:
    return [places(_params(member.ARGUMENTS, timeout=timeout), name) for name in IC_DATABASES]


def _service(place: Places) -> Service:
    return Service(
        f"ovn-ovsdb-server-{IC_DATABASES[place.database]}", f"{place.database} database server", place.control.with_suffix(".pid")
    )


def _settings() -> dict[str, Any]:
    return {"address": "", "sites": {}, "members": {}, **json.loads(read(SETTINGS) or "{}")}


def unmanaged_files(both: list[Places]) -> list[Path]:
    """Return the unit files, and the databases with data, that this collection did not create."""
    units = [service.unit for service in map(_service, both) if service.is_unmanaged()]
    return units if SETTINGS.exists() else units + [place.file for place in both if _has_data(place)]


def _has_data(place: Places) -> bool:
    model = read_file(place.file).model
    return model == CLUSTERED or model == STANDALONE and has_rows(place.file, place.database, GLOBAL_TABLES)


def run_interconnect_database(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the interconnect_database module and return its result. A lock serializes the runs of different sites."""
    host = Host(check_mode, params["timeout"])
    with locked(FOLDER, REST), own_files(host.timeout):
        (_configure if params["state"] == "present" else _remove)(host, params)
    return host.result()


def _validate(params: dict[str, Any]) -> None:
    faults = []
    try:
        ipaddress.ip_address(params["address"].replace("%", "/"))
    except ValueError:
        faults.append(Fault("address", f"{params['address']!r} is not an IP address. Use the address at which all sites reach this host."))
    for option in ("sites", "members"):
        for name, bundle in (params[option] or {}).items():
            try:
                for pem in certificates(str(bundle)) or [""] if bundle else ():
                    read_certificate(pem)
            except Refused:
                faults.append(
                    Fault(f"{option}.{name}", "the value is not a valid PEM certificate. Use the content of the CA file, not its path.")
                )
    faults += [
        Fault(f"cluster[{index}].name", f"{step.get('name')!r} is not an interconnection database. Use {' or '.join(IC_DATABASES)}.")
        for index, step in enumerate(params["cluster"])
        if step.get("name") not in IC_DATABASES
    ]
    if faults:
        raise InvalidInput(faults)


def _configure(host: Host, params: dict[str, Any], renew_early: bool = True) -> None:
    _validate(params)
    both, before, address = _places(host.timeout), _settings(), params["address"]
    if not params["force"]:
        reject_unmanaged(unmanaged_files(both))
    if not (host.check_mode or all(map(installed_version, both))):
        raise Refused(f"The schema file {both[0].schema} does not exist. Install the package ovn-ic-db (ovn-central on RPM distributions).")
    sites = {name: pem for name, pem in {**before["sites"], **params["sites"]}.items() if pem}
    members = before["members"] if params["members"] is None else params["members"]
    host.write(SETTINGS, json.dumps({"address": address, "sites": sites, "members": members}, indent=2, sort_keys=True) + "\n")
    exempt_from_needrestart(host, "interconnect")
    _certify(host, address, [*sites.values(), *members.values()], params, renew_early)
    for place in both:
        steps = [step for step in params["cluster"] if step["name"] == place.database]
        # A member that is down or has no leader may need the other members, which start later.
        expects_leader = bool(steps) or _is_ready(place) or read_file(place.file).model != CLUSTERED
        for step in steps:
            _change_membership(host, **step)
        if not (steps or place.file.exists()):
            _create(host, place, len(members) > 1)
        _service(place).start(host, _command(place, address), place.file, SERVER / identity.RETIRED)
        if expects_leader and not host.check_mode:
            _await_ready(place)
        if params["convert"]:
            _convert(host, place)


def _create(host: Host, place: Places, is_member: bool) -> None:
    if host.announce(f"Create {place.file}."):
        if is_member:
            raise Refused(f"{place.file} is missing on a member of a cluster. Run the site playbook to rejoin the host.", REST)
        place.file.parent.mkdir(exist_ok=True)
        tool("create", place.file, place.schema, left=REST)


def _command(place: Places, address: str) -> list[str]:
    files, listen = SERVER / CURRENT, f"[{address}]" if ":" in address else address
    # If systemd executes ovsdb-server directly, SELinux confines it to the files and ports of Open vSwitch. Through env, it runs in the
    # same domain as the servers that ovn-ctl starts. ovn-ctl itself is not suitable, because it converts the database at every start.
    return [
        *(["/usr/bin/env"] if SELINUX.exists() else []),
        "ovsdb-server",
        str(place.file),
        f"--remote=punix:{place.socket}",
        f"--remote=pssl:{IC_PORTS[place.database]}:{listen}",
        f"--unixctl={place.control}",
        f"--private-key={files / KEY}",
        f"--certificate={files / CERTIFICATE}",
        f"--ca-cert={files / TRUSTED}",
    ]


def _certify(host: Host, address: str, trusted: list[str], params: dict[str, Any], renew_early: bool) -> None:
    """Create this host's CA and certificate if needed, and install the trusted CAs. Running servers reload the files."""
    signing = _params(authority.ARGUMENTS, name=CA_NAME, folder=str(HOME), until_ca_expires=True, max_days=params["certificate_days"])
    own = authority.run_pki_authority(signing, host.check_mode)["certificate"]
    wanted = _params(
        identity.ARGUMENTS,
        folder=str(SERVER),
        common_name=address,
        names=[address],
        authority=own,
        ca_certs=[own, *trusted],
        renew=params["renew"],
        renew_early=renew_early,
        ca_expires=int(read_certificate(own).ends) if own else None,
    )
    result = identity.run_pki_certificate(wanted, host.check_mode)
    if result["changed"]:
        host.announce(f"Issue a server certificate: {result['reason']}." if result["reason"] else "Update the trusted CA certificates.")
    if result["request"]:
        signed = authority.run_pki_authority({**signing, "requests": [result["request"]]}, False)["signed"][address]
        identity.run_pki_certificate({**wanted, "certificate": signed}, False)


def _change_membership(host: Host, **step: Any) -> None:
    if not host.check_mode:
        _places(host.timeout)[0].file.parent.mkdir(exist_ok=True)
    host.diff += member.run_cluster_member(_params(member.ARGUMENTS, **step), host.check_mode)["diff"]


def _is_ready(place: Places) -> bool:
    running, status = ask_status(place)
    return running and (status is None or status.settled) and bool(served_version(place))


def _await_ready(place: Places) -> None:
    deadline = time.monotonic() + place.timeout
    while not _is_ready(place):
        if time.monotonic() > deadline:
            raise NotReached(
                f"The {place.database} server was configured, but is not ready after {place.timeout} s. Read /var/log/ovn/{_service(place).name}.log. "
                f"The members of a cluster must reach each other on TCP port {IC_CLUSTER_PORTS[place.database]}."
            )
        time.sleep(0.2)


def _convert(host: Host, place: Places) -> None:
    """Convert a running database to the installed schema, unless that would be a downgrade.

    This does not wait for the other sites: an older ovn-ic works with a newer schema, but ovn-ic 26.03 does not work with that of 25.03.
    """
    served, installed = (
        [int(part) for part in version.split(".") if part] for version in (served_version(place), installed_version(place))
    )
    if served and served < installed and host.announce(f"Convert {place.database} to the schema {installed_version(place)}."):
        host.run("ovsdb-client", "--no-leader-only", "convert", f"unix:{place.socket}", str(place.schema))


def _remove(host: Host, params: dict[str, Any]) -> None:
    """Leave the clusters and remove the services. The database files are renamed, not deleted."""
    if not HOME.exists():
        return
    both, sites = _places(host.timeout), _settings()["sites"]
    if sites and not params["force"] and any(place.file.exists() and read_file(place.file).model != CLUSTERED for place in both):
        raise Refused(
            f"This host has the only copy of the interconnection databases of {', '.join(sites)}. Remove these sites first, or set force: true."
        )
    for place in both:
        _change_membership(host, name=place.database, state="left", force=params["force"] or not sites)
        _service(place).remove(host)
    if host.announce(f"Delete {HOME}."):
        # Debian enables this unit on installation. It would start empty databases at the next boot.
        with suppress(Refused):
            host.systemd.disable("ovn-ic-db.service")
        shutil.rmtree(HOME)
        remove_empty_directories(FOLDER)
    clean_up(host, "interconnect")


def run_interconnect_database_info(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Run the interconnect_database_info module and return its result. It also works on a host without OVN."""
    both, settings, host = _places(params["timeout"]), _settings(), Host(True, params["timeout"])
    deadline = time.monotonic() + params["timeout"]
    databases = [read_database(place, {"wait_for": "leader", "rows": True, "logs": False}, deadline) for place in both]
    # The sites upgrade at different times, so it is normal for the members to have different packages.
    findings = [
        f"{each['name']}: {text}"
        for each in databases
        for text in each.pop("findings")
        if text not in version_findings(each["schema_version"], each["installed_schema_version"])
    ]
    shared: dict[str, Any] = {"transit_switches": {}, "gateways": {}}
    early = Host(True, params["timeout"])
    warnings = []
    if settings["address"]:
        with own_files(host.timeout), suppress(TimeoutError):
            findings += [
                f"{path} expires in less than 30 days"
                for path in (SERVER / CURRENT / CERTIFICATE, CA_FILE)
                if path.exists() and read_certificate(read(path)).ends < time.time() + 30 * identity.DAY
            ]
            if CA_FILE.exists() and (ends := read_certificate(read(CA_FILE)).ends) < time.time() + identity.YEAR:
                warnings.append(
                    f"The CA of the interconnection databases on {settings['address']} expires on "
                    f"{time.strftime('%Y-%m-%d', time.gmtime(ends))}. To replace it, remove the host from ovn_interconnect and add it again."
                )
            current = _params(ARGUMENTS, address=settings["address"], force=True)
            _configure(early, current)
            if early.diff:
                _configure(host, current, renew_early=False)
    for place, database, key, reader in zip(both, databases, list(shared), (read_switches, read_gateways)):
        if database["schema_version"]:
            with (
                suppress(Unreachable),
                Session(
                    place.database, [Endpoint("unix", str(place.socket))], option="", timeout=place.timeout, may_follow=True
                ) as session,
            ):
                shared[key] = reader(session)
    ports = [*IC_PORTS.values(), *(IC_CLUSTER_PORTS.values() if len(settings["members"]) > 1 else ())]
    if settings["address"]:
        warnings += firewalld_warnings({ANY_CLIENT: [f"{port}/tcp" for port in ports]}, settings["address"])
    return {
        "changed": False,
        "databases": databases,
        "findings": findings,
        **settings,
        **shared,
        "ca_cert": without_keys(read(CA_FILE)),
        "unmanaged": list(map(str, unmanaged_files(both))),
        "outdated": bool(host.diff),
        "renewal_due": bool(early.diff) and not host.diff,
        "installed": all(map(installed_version, both)) and bool(shutil.which("openssl")),
        "apt": bool(shutil.which("apt-get")),
        "warnings": warnings,
    }
