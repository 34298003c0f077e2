# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build the files and the report of the import_lxd playbook."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import Json

from .deployment import Deployment
from .release import release_script
from .variables import Converter


class Dumper(yaml.SafeDumper):
    """Writes YAML in which Ansible never mistakes a description for a template."""

    def represent_scalar(self, tag: str, value: Any, style: str | None = None) -> yaml.ScalarNode:
        return super().represent_scalar("!unsafe" if re.search(r"\{[{%#]|^#jinja2:", value) else tag, value, style)

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)


def lxd_import(
    hostvars: Mapping[str, Mapping[str, Any]], hosts: list[str], chassis: list[str], managed_bridges: bool, directory: str
) -> Json:
    """Return the `files` for `directory` by name, the `unmapped` keys, the `blockers` and the `report` lines, or only an `error`."""
    results = {host: hostvars[host]["__lxd_info"] for host in hosts}
    if errors := [f"{host}: {result.get('msg')}" for host, result in results.items() if "server" not in result]:
        return {"error": "\n".join(errors)}
    try:
        source = Deployment(_plain(results))
    except InvalidInput as exc:
        return {"error": str(exc)}
    if not source.networks and _may_have_networks(previous := Path(_plain(directory), "inventory.yml")):
        return {
            "error": (
                f"LXD or Incus has no OVN networks, so this import would erase the networks of the earlier import in {previous}. If a release "
                "script has run, keep using that file. Otherwise, move the file or set ovn_lxd_import_dir to another directory. Nothing was changed."
            )
        }
    converter = Converter(source, managed_bridges)
    shared = converter.shared_variables()
    own = {host: converter.host_variables(host) for host in (*hosts, *chassis)}
    inventory = yaml.dump(_plain({"all": {"vars": shared, "hosts": own}}), Dumper=Dumper, sort_keys=False, allow_unicode=True, width=140)
    unmapped = [f"{each['resource']}: {each['key']}: {each['reason']}" for each in converter.unmapped]
    origin = f"{source.product} {source.info['server']['version']}"
    counts = ", ".join(f"{name} ({len(value)})" for name, value in shared.items() if isinstance(value, list))
    report = [f"Imported from {origin}: {counts or 'nothing'}.", *(f"Not mapped: {line}" for line in unmapped), *converter.notes]
    if closed := _closed_networks(shared):
        report.append(
            f"After a takeover, machines on an uplink can no longer route to the private addresses of these networks: {', '.join(closed)}. "
            "Where you rely on such a route, add allow_direct_routing: true to the network."
        )
    if _has_ingress_allow_rules(shared):
        report.append(
            "After a takeover, both ends must allow a connection. Before Incus 7.8 and LXD's fix for GHSA-6p7x-8hf4-q9c9, an ingress rule "
            "alone admitted a neighbor. The preview of the takeover lists the egress rules to add."
        )
    conflicts = sorted(
        {
            name
            for host, variables in own.items()
            for name, value in (shared | variables).items()
            if name in hostvars[host] and hostvars[host][name] != value
        }
    )
    if conflicts:
        report.append(
            f"Your inventory already sets {', '.join(conflicts)}. Ansible does not merge variables, so combine the values yourself."
        )
    files = {
        "inventory.yml": f"# Imported from {origin} by overlay.ovn.import_lxd.\n---\n{inventory}",
        "unmapped.txt": "".join(f"{line}\n" for line in unmapped),
        **{f"release-{host}.sh": release_script(source, host, converter.blockers) for host in hosts},
    }
    return {"files": files, "unmapped": converter.unmapped, "blockers": converter.blockers, "report": report}


def _has_ingress_allow_rules(variables: Json) -> bool:
    rules = [rule for acl in variables.get("ovn_network_acls", ()) for rule in acl.get("ingress", ())]
    return any(rule.get("action", "").startswith("allow") for rule in rules)


def _closed_networks(variables: Json) -> list[str]:
    """Return the networks with NAT, and the peers of networks with an uplink. LXD and Incus let the uplink route to both."""
    uplinked = {each["name"]: each for each in variables.get("ovn_networks", ()) if each.get("network", "none") != "none"}
    names = {name for name, each in uplinked.items() if each.get("ipv4_nat") or each.get("ipv6_nat")}
    for peering in variables.get("ovn_network_peers", ()):
        ends = peering["network"], peering["target_network"]
        names.update(peer for own, peer in (ends, ends[::-1]) if own in uplinked)
    return sorted(names)


def _may_have_networks(inventory: Path) -> bool:
    """Return whether an inventory file defines networks or is encrypted."""
    return inventory.is_file() and bool(re.search(rb"^\s*ovn_networks:|\A\$ANSIBLE_VAULT", inventory.read_bytes(), re.MULTILINE))


def _plain(value: Any) -> Any:
    """Return a copy without Ansible's subclasses of str, list and dict."""
    return json.loads(json.dumps(value))
