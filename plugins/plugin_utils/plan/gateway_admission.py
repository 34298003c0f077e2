# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide which hosts may join HA chassis groups that already have an active gateway.

In a group with several members, a gateway is active only while it has a working tunnel, and members that cannot reach each other compete
for the router. A joining host must therefore exchange packets with the active gateway, and with every tested chassis that the active
gateway exchanges packets with. A chassis that is down does not keep other hosts from joining.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.firewall.ports import opening_commands
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import told
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.groups import listed

from ..runtime.survey import HostVars

# Hosts outside the play are tested one after another, so only this many are tested besides the active and joining gateways.
MAX_OTHER_HOSTS = 5
MAX_REASONS = 4
Result = Mapping[str, Any]


@dataclass(frozen=True)
class Run:
    """What a playbook run is about to do."""

    # The input of the networks module, and a result of chassis_membership_info.
    networks: Sequence[Result]
    membership: Result
    system_ids: Mapping[str, str]
    hosts: Sequence[str]
    check_mode: bool = False
    # Whether the evacuation of `hosts` ends.
    returning: bool = False

    def joins(self) -> Iterator[tuple[str, str, tuple[str, ...]]]:
        """Yield each inventory chassis that joins a working group, with the group's active gateway and members."""
        wanted = {
            name: {*listed(each, "chassis"), *listed(each, "chassis_standby")}
            for each in self.networks
            if each.get("state") != "absent"
            for name in (each["name"], each.get("renamed_from"))
            if name
        }
        promoted = {each["name"]: listed(each, "chassis") for each in self.networks}
        left = {each["name"]: each["left"] for each in self.membership.get("chassis", ()) if each["evacuated"]}
        eligible = {self.system_ids.get(host) for host in self.hosts} if self.returning else set(self.system_ids.values()) - set(left)
        for group in self.membership.get("gateways", ()):
            members = tuple(each["name"] for each in group["chassis"])
            former = {name for name, groups in left.items() if (group["group"] or group["port"].removeprefix("cr-")) in groups}
            if group["active_chassis"] in members:
                joining = ((wanted.get(group["network"], set()) | former) & eligible) - set(members)
                # A cold standby is tested when it is added, and again when it returns or joins the group.
                if not self.returning:
                    joining -= set(group.get("standby", ())).difference(promoted.get(group["network"], ()))
                yield from ((name, group["active_chassis"], members) for name in joining)


def tunnel_test_plan(hostvars: HostVars, state: Result) -> dict[str, Any]:
    """Return the C(joins) to evaluate, the chassis to test (C(peers)), and the C(probes) that each host of the play runs or delegates."""
    run = Run(**state)
    known = {each["name"]: each for each in run.membership.get("chassis", ()) if each["registered"]}
    joins = sorted({join for join in run.joins() if join[0] in known or not run.check_mode})
    if not joins:
        return {}
    hosts = {name: host for host, name in run.system_ids.items()}
    required = {name for joiner, active, _members in joins for name in (joiner, active) if name in hosts}
    members = {name for join in joins for name in join[2]}
    others = [name for name in hosts if name in known and not known[name]["evacuated"] and name not in required]
    outside = sorted((name for name in others if hosts[name] not in run.hosts), key=lambda name: name not in members)
    peers = sorted({*required, *others} - set(outside[MAX_OTHER_HOSTS:]))
    probes: dict[str, list[dict[str, Any]]] = {host: [] for host in run.hosts}
    for index, name in enumerate(peers):
        host = hosts[name]
        runner = host if host in probes else run.hosts[index % len(run.hosts)]
        probes[runner].append({"host": host, "chassis": name, "ovs_connection": told(hostvars[host], "ovn_ovs_connection")})
    return {"joins": [[joiner, active, list(group)] for joiner, active, group in joins], "peers": peers, "probes": probes}


@dataclass(frozen=True)
class Mesh:
    """The last result of tunnel_info on each tested chassis."""

    results: Mapping[str, Result]

    def is_tested(self, name: str) -> bool:
        return bool(self.results.get(name, {}).get("running"))

    def tunnel(self, receiver: str, sender: str) -> Result:
        tunnels: Mapping[str, Result] = self.results.get(receiver, {}).get("tunnels", {})
        return tunnels.get(sender, {})

    def works(self, one: str, other: str) -> bool:
        return bool(self.tunnel(one, other).get("receiving") and self.tunnel(other, one).get("receiving"))

    def is_down(self, name: str) -> bool:
        """Return whether Open vSwitch is stopped there, or whether neither Ansible nor any chassis gets an answer."""
        result = self.results.get(name, {})
        answers = any(self.tunnel(other, name).get(key) for other in self.results for key in ("receiving", "answers_ping"))
        return result.get("running") is False or bool(result.get("unreachable")) and not answers

    def problems(self, one: str, other: str) -> Iterator[str]:
        """Yield the reasons why two chassis cannot exchange packets, each with a remedy."""
        directions = [(receiver, sender, self.tunnel(receiver, sender)) for receiver, sender in ((one, other), (other, one))]
        if missing := [f"{receiver} has no tunnel to {sender}" for receiver, sender, tunnel in directions if not tunnel]:
            yield f"{' and '.join(missing)}. Check that both hosts run ovn-controller and share a tunnel type and a transport zone."
            return
        for receiver, sender, tunnel in directions:
            if not tunnel["receiving"]:
                remedy = " ".join(tunnel["firewall"]) or (
                    (
                        ""
                        if tunnel["answers_ping"]
                        else f"{tunnel['remote_ip']} does not answer pings either, so check ovn_encap_ip and the routes. "
                    )
                    + f"Allow this traffic in every firewall on the path, for example on {receiver} with "
                    + f"{opening_commands(tunnel['remote_ip'], tunnel['ports'])}."
                )
                yield f"{receiver} receives no tunnel packets ({', '.join(tunnel['ports'])}) from {sender}. {remedy}"

    def untested(self, name: str) -> str:
        return f"The tunnels of {name} cannot be tested: {self.results[name].get('msg', 'Open vSwitch is not running.')}"


def tunnel_test_verdict(hostvars: HostVars, plan: Result) -> dict[str, Any]:
    """Return the error message of each C(rejected) chassis, and C(lines) for the summary of the run."""
    results: dict[str, Result] = {}
    for variables in (hostvars[host] for host in plan["probes"]):
        results.update((each["item"]["chassis"], each) for each in variables["__network_tunnels_before"].get("results", ()))
        results.update((each["item"]["item"]["chassis"], each) for each in variables["__network_tunnels_after"].get("results", ()))
    mesh = Mesh(results)
    reasons: dict[str, list[str]] = {}
    notes: dict[str, str] = {}
    for joiner, active, members in plan["joins"]:
        references = [active] if mesh.is_tested(active) else list(filter(mesh.is_tested, members))
        if mesh.is_down(active) or not references and active not in results:
            state = "is down" if active in results else "is not in the inventory"
            notes[joiner] = f"The tunnels of the new gateway {joiner} were not verified, because the active gateway {active} {state}."
        elif not mesh.is_tested(joiner) or not references:
            reasons.setdefault(joiner, []).append(mesh.untested(active if mesh.is_tested(joiner) else joiner))
        else:
            # Chassis in different transport zones have no tunnel on either side.
            reached = [
                name for name in results if mesh.works(references[0], name) and (mesh.tunnel(joiner, name) or mesh.tunnel(name, joiner))
            ]
            reasons.setdefault(joiner, []).extend(reason for peer in (references[0], *reached) for reason in mesh.problems(joiner, peer))
    rejected = {
        joiner: [
            f"{joiner} is not added as a gateway, because a gateway without working tunnels interrupts the traffic of its networks.",
            *list(dict.fromkeys(found))[:MAX_REASONS],
            "Correct this and run the playbook again, or skip the test with -e ovn_gateway_tunnel_test=false.",
        ]
        for joiner, found in reasons.items()
        if found
    }
    return {
        "rejected": {joiner: "\n".join(lines) for joiner, lines in rejected.items()},
        "lines": [*(line for lines in rejected.values() for line in lines), *(notes[name] for name in notes if name not in rejected)],
    }
