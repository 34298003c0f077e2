# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Define and enforce the import layers of module_utils."""

from __future__ import annotations

import ast
import re
from collections import deque
from collections.abc import Iterator
from pathlib import Path

import pytest

pytestmark = pytest.mark.once

ROOT = Path(__file__).parents[3]
UTILS = ROOT / "plugins" / "module_utils"
# The imports that each package or file of module_utils may use besides its own files. The longest matching key applies.
ALLOWED = {
    # Exception types
    "errors": "",
    # Commands, atomic file writes and systemd units. Every package may import it, except those in WITHOUT_IO.
    "system": "errors",
    # The result type of health checks
    "finding": "",
    # The names of the NICs of container pools
    "network/base/pool_names": "",
    # Memory-efficient data classes
    "slotted": "",
    # Progress messages of long tasks
    "runtime/progress": "",
    # Detection of blocked ports, and the commands that open them
    "firewall": "errors",
    # The table that protects the cluster ports
    "firewall/cluster": "firewall/nftables services/host_changes",
    # NAT, published ports, the underlay firewall, and the firewalls of other software that affect bridges
    "firewall/bridge": "errors firewall network/base host/links host/bridge/forwarding host/bridge/interfaces host/bridge/sockets "
                       "host/bridge/spec host/bridge/systemd",
    # Detection of strings that OVSDB cannot store
    "sendable": "errors",
    # Equivalent spellings of MAC addresses, choices and option names
    "input/spelling": "",
    # Read-only fields, unsupported keys and special values of LXD and Incus
    "input/lxd_keys": "",
    # Input normalization and size limits
    "input/normalize": "errors input/lxd_keys input/spelling",
    # Size limits of module results
    "report": "errors",
    # The OVSDB client
    "ovsdb": "errors firewall/ports runtime/progress",
    # Table declarations and value validation
    "model": "input/spelling errors slotted ovsdb",
    # Data types for current rows, planned changes and row ownership, and the row counts above which reads are done in bulk
    "reconcile/state": "errors slotted ovsdb model",
    # Reading of the current rows
    "reconcile/reading": "errors ovsdb model reconcile/state",
    # Computation of changes and their preconditions
    "reconcile/planning": "errors ovsdb model reconcile/state",
    # Validation of planned rows
    "reconcile/checking": "errors ovsdb model reconcile/state",
    # The reconciliation engine
    "reconcile": "errors runtime/progress ovsdb model reconcile/state reconcile/reading reconcile/planning reconcile/checking",
    # Workarounds for ovn-northd bugs
    "northd": "ovsdb reconcile prerequisites",
    # Shared module options
    "arguments": "model",
    # Module options generated from a table declaration
    "input/table_arguments": "model arguments",
    # Database connections configured by task options
    "connect": "ovsdb",
    # Formatting of drift reports
    "drift": "",
    # Faster imports from Ansible's module archive
    # The common module entry point and error handling
    "run": "input/normalize errors sendable report",
    # Execution of one module inside another
    "runtime/nested": "errors input/normalize run",
    # Execution of many read-only host checks in one module run
    "survey": "features/containers features/dns_zones features/bgp features/interconnect features/ipsec features/lxd features/timers runtime/nested "
              "upgrade/holds "
              "features/uplink_failover services/host_config services/host_integration errors firewall input/normalize run cluster health pki tasks",
    # Validation of planned changes against the OVN release, the RBAC permissions and the OVN template variables
    "prerequisites": "errors ovsdb model reconcile connect",
    # Code that writes the desired rows to the northbound database
    "apply": "prerequisites errors ovsdb model reconcile northd arguments input/table_arguments connect run",
    # Helpers for addresses, names, external_ids keys and option parsing
    "network/base": "errors sendable model",
    # Data classes for parsed resources
    "network/state": "errors slotted model network/base",
    # ACLs and address sets
    "network/acl": "errors model network/base network/state",
    # Forwards and load balancers
    "network/listener": "errors model network/base network/state",
    # Assignment of gateway chassis
    "network/gateway": "errors model network/base network/state",
    # Instance NICs
    "network/nic": "errors model network/base network/state network/acl network/listener",
    # Networks, uplinks and peers
    "network/network": "errors model network/base network/state network/acl network/listener network/gateway network/nic",
    # The compiler that translates resources into rows
    "network/document": "errors model network",
    # Kernel network interfaces and reversible changes to them
    "host/links": "errors",
    # The Open vSwitch database of a host
    "host/ovs": "errors ovsdb model reconcile connect host/links",
    # Uplinks on a host
    "host/uplink": "errors ovsdb model host/links host/ovs",
    # Managed uplink bridges with their forwarding settings and dnsmasq service
    "host/bridge": "errors firewall model network/base network/state host/links",
    # NICs on a host
    "host/nic": "network/base/pool_names reconcile/summary features/containers/records features/containers/interfaces errors ovsdb model "
                "host/links host/ovs",
    # External interfaces and tunnels on a host
    "host/external": "errors ovsdb model host/links host/ovs host/nic",
    # Chassis configuration
    "host/chassis": "errors ovsdb model reconcile connect host/links host/ovs host/nic",
    # RAFT membership, database files and backups
    "cluster": "errors finding firewall ovsdb model/marks",
    # Package installation, daemon restarts and schema conversion on a host. plugins/plugin_utils/upgrade/planner.py plans their order.
    "upgrade": "features/units prerequisites/pinning errors ovsdb cluster pki health model/marks",
    # Keys, certificates and CAs
    "pki": "errors ovsdb",
    # All certificates of a host in one module run
    "pki/batch": "runtime/nested run pki",
    # The interconnection databases, ovn-ic, and peerings between sites
    "features/interconnect": "errors firewall ovsdb model reconcile arguments input/table_arguments connect cluster pki network/base "
                             "network/state network/gateway services",
    # The client for the API of LXD and Incus, and the modules that use it
    "features/lxd": "errors ovsdb arguments connect host/ovs",
    # The BGP daemon of a gateway host
    "features/bgp": "errors reconcile host/links",
    # Tunnel encryption on a chassis
    "features/ipsec": "errors firewall ovsdb model arguments connect pki host/ovs services",
    # Measurements for the health checks, which plugins/plugin_utils/reports/health evaluates
    "health": "errors firewall ovsdb model arguments connect cluster host/ovs host/links host/bridge host/nic",
    # Test packets through the tunnels of a chassis
    "health/tunnel_probe": "errors firewall ovsdb arguments connect health features/ipsec/xfrm",
    # The collector of Prometheus metrics, which runs on hosts without Ansible
    "features/metrics": "errors ovsdb cluster pki health model/marks network/base/names network/gateway/demotion network/state/evacuation "
                        "network/state/reserves",
    # File changes and commands on a host, with check mode and diff
    "services/host_changes": "errors",
    # The packaging of Python programs, and the installation of systemd services
    "services": "services/host_changes",
    # The needrestart exemptions, and the cleanup after a component is removed
    "services/host_integration": "services/host_changes features/units",
    # Updates of the zones of NSD
    "features/dns_zones": "errors arguments run runtime/nested services/host_changes tasks",
    # The services that the features declare
    "features/units": "features/bgp/unit features/ipsec/unit",
    # The files, units and firewall of a service in one module run
    "services/host_config": "errors firewall/cluster services/host_changes services/host_integration",
    # Detection of chassis that ignore changes during an upgrade
    "prerequisites/pinning": "errors ovsdb connect",
    # The systemd timers for metrics and backups
    "features/timers": "errors finding services cluster pki health features/metrics",
    # The services that demote gateways whose uplink has no carrier, and their installation
    "features/uplink_failover": "errors finding ovsdb model arguments connect network/base/memory network/gateway/demotion host/links/names "
                                "services",
    # The network drivers for Docker and Podman, and their installation
    "features/containers": "network/base/pool_names errors finding host/links/names services",
    # Reachability checks with ovn-trace, and simulation on database copies
    "reach": "errors runtime/progress ovsdb model/bindings model/marks connect network/base",
    # Topology diagrams
    "picture": "reach network/base",
    # NIC lists and their validation. Only the controller uses them; new code belongs in plugin_utils/inventory.
    "inventory": "features/containers/records errors host/links network/base",
    # Argument specifications of the resource types
    "tasks/options": "errors model arguments network",
    # Code that loads the network configuration, translates it into rows and writes the rows
    "tasks/document": "errors ovsdb model connect run apply network runtime/progress reconcile/state prerequisites tasks/options tasks/gateway",
    # Modules that manage which chassis act as gateways for each network
    "tasks/gateway": "errors ovsdb model reconcile arguments connect runtime/progress apply network tasks/options",
    # Modules that configure a host
    "tasks/host": "firewall input/normalize errors ovsdb model reconcile arguments connect run host network/base network/state "
                  "health/daemons tasks/options",
    # The rules that allow the traffic of OVN in ufw and firewalld
    "tasks/host/host_firewall": "errors firewall host tasks/host",
    # The remaining modules that manage more than one table
    "tasks": "prerequisites runtime/nested input/normalize errors ovsdb model reconcile arguments input/table_arguments connect run runtime/progress "
             "report apply drift network host/links reach picture tasks/options tasks/document tasks/gateway",
}
WITHOUT_IO = ("errors", "model", "network")
RULES = {place: allowed.split() + ([] if place.startswith(WITHOUT_IO) else ["system"]) for place, allowed in ALLOWED.items()}
# Each file by its place, without the ending: network/nic/rows.
FILES = {path.relative_to(UTILS).with_suffix("").as_posix(): path for path in UTILS.rglob("*.py") if path.name != "__init__.py"}


def imports(place: str) -> Iterator[tuple[int, str]]:
    """What a file imports of ours, at its top or later, and in which line."""
    for node in ast.walk(ast.parse(FILES[place].read_text())):
        if isinstance(node, ast.ImportFrom) and node.level:
            folder = place.split("/")[:-node.level]
            base = "/".join([*folder, *(node.module or "").split(".")]).strip("/")
            for alias in node.names:
                inside = f"{base}/{alias.name}".strip("/")
                yield node.lineno, inside if inside in FILES else base


def rule_of(place: str) -> str:
    """The line that speaks of a file: the longest."""
    return max((line for line in RULES if is_in(place, line)), key=len, default="")


def is_in(place: str, line: str) -> bool:
    return place == line or place.startswith(f"{line}/")


def test_what_imports_what():
    """A stranger finds the way by the folders: each rests on those below it, and on no other."""
    wrong = []
    for place in sorted(FILES):
        rule = rule_of(place)
        if not rule:
            wrong.append(f"{place}.py is missing from ALLOWED in this file. Add an entry for it.")
            continue
        for line, other in imports(place):
            if rule_of(other) != rule and not any(is_in(other, allowed) for allowed in RULES[rule]):
                wrong.append(f"{place}.py:{line} imports {other}, but {rule} may import "
                             f"{', '.join(RULES[rule]) or 'nothing'} only. Move what is needed to where both may have it.")
    assert not wrong, "\n".join(wrong)


def way_back(place: str, imported: dict[str, set[str]]) -> list[str]:
    """The shortest way from a file by what it imports to itself; empty when there is none."""
    ways, seen = deque([[place]]), set()
    while ways:
        way = ways.popleft()
        for other in sorted(imported[way[-1]] - seen):
            if other == place:
                return [*way, place]
            seen.add(other)
            ways.append([*way, other])
    return []


def test_no_import_runs_in_a_circle():
    """Each file can be read, and tried, with those below it alone."""
    imported = {place: {other for _line, other in imports(place)} & FILES.keys() for place in FILES}
    circle = min(filter(None, (way_back(place, imported) for place in FILES)), key=len, default=[])
    assert not circle, f"{'.py imports '.join(circle)}.py. Move what both need below both."


def test_plugins_rest_on_module_utils_alone():
    """By its whole name no file of module_utils passes the rules above, and no plugin imports another."""
    for path in (ROOT / "plugins").rglob("*.py"):
        for kind in re.findall(r"^ *(?:from|import) ansible_collections\.overlay\.ovn\.plugins\.(\w+)", path.read_text(), re.MULTILINE):
            assert kind in ("module_utils", "plugin_utils") and UTILS not in path.parents, f"{path} imports of {kind}. Put what is shared into module_utils."


def test_no_import_is_for_types_alone():
    """A block for type checkers hides a circle."""
    assert not [place for place, path in FILES.items() if "TYPE_CHECKING" in path.read_text()]


def test_every_line_is_of_a_place():
    named = {*RULES, *(each for allowed in RULES.values() for each in allowed)}
    assert not [line for line in named if not (UTILS / line).is_dir() and line not in FILES]
