# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A Fabric whose instances and upstream router are Linux network namespaces, and the comparison of their traffic with the model."""

from __future__ import annotations

import json
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from ipaddress import ip_interface
from itertools import cycle

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.reach.reasons import UNDECIDED
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.udp_flush import run_udp_flush

from ...support import sockets
from ...support.fabric import OUTSIDE, Fabric, wait_for_chassis
from ...support.guest import Guest
from ...support.tenants import OUTSIDE_HOST
from ..acl.comparison import snapshot
from ..acl.conftest import Site
from .model import REMOTE, Model, Request

PORTS = (22, 80, 81, 443, 5000, 5010, 5432, 8080, 9090)
# The timeout in seconds and the concurrent requests of each attempt. Only a missing answer that is expected causes another attempt.
# On a busy machine, the dummy datapath forwards only dozens of packets per second.
ATTEMPTS = ((1.5, 20), (6, 6), (20, 3))
PATIENCE = 60
# Machines behind one NAT address use different source ports, so that no connection meets the TIME_WAIT state of another.
FIRST_PORTS = cycle(range(10000, 60000, 1000))


class Machine(Guest):
    """A guest that runs tests/support/sockets.py."""

    def __init__(self, fabric: Fabric, name: str, mac: str, stack: ExitStack):
        super().__init__(fabric.chassis_of(name), name, mac, stack)
        self._agent, self._script = self.start(f"{sys.executable} -IS {sockets.__file__} {name} {next(FIRST_PORTS)}", subprocess.PIPE), ""
        self._resolver = fabric.chassis_of(name).folder / f"{name}.resolv.conf"

    def call(self, *command: object):
        print(json.dumps(command), file=self._agent.stdin, flush=True)
        return json.loads(self._agent.stdout.readline())

    def configure(self, addresses: list[str], routes: list[str], mtu: int = 1500) -> None:
        script = "\n".join(
            [
                f"link set eth0 mtu {mtu}",
                *(f"address replace {each} dev eth0{' nodad' * (':' in each)}" for each in addresses),
                *(f"route replace {each} dev eth0" for each in routes),
            ]
        )
        if script != self._script:
            self._script = script
            self.run(
                f"cd /proc/sys/net; echo 0 | tee ipv6/icmp/ratelimit ipv4/icmp_ratelimit ipv4/conf/*/send_redirects; echo '{script}' | ip -batch -"
            )

    def resolve(self, name: str, settings: dict, client: str = "getent -s dns ahosts") -> list[str]:
        """Return the addresses from getaddrinfo(3). The result is empty if the resolver would have to wait for a timeout."""
        self._resolver.write_text(
            "".join(f"nameserver {each}\n" for each in settings["nameservers"])
            + f"search {' '.join(settings['search'])}\noptions timeout:30\n"
        )
        output = self.run(
            f"unshare --mount sh -ec 'mount --bind {self._resolver} /etc/resolv.conf; timeout 10 {client} {name}'", check=False
        )
        return list(dict.fromkeys(line.split()[0].removeprefix("::ffff:") for line in output.splitlines()))


class World:
    """Applies configurations and sends traffic. All uplinks lead to the outside host, which is their gateway."""

    def __init__(self, site: Site, fabric: Fabric, stack: ExitStack):
        self.site, self.fabric, self.stack, self.model = site, fabric, stack, Model()
        self.machines = {OUTSIDE: Machine(fabric, OUTSIDE, OUTSIDE_HOST["hwaddr"], stack)}
        self.machines[OUTSIDE].run("cd /proc/sys/net; echo 1 | tee ipv4/ip_forward ipv6/conf/all/forwarding")
        self.gateway = fabric.chassis_of(OUTSIDE)
        for control in list(self.gateway.folder.parent.glob("*/vswitchd.ctl")):
            control.with_name("ovs-vswitchd.ctl").symlink_to(control)
        wait_for_chassis(fabric.northbound)  # the rows depend on the version of ovn-northd

    def apply(self, flush: bool = True, **config: list[dict]) -> dict:
        """Run the modules as the network role does, start the new instances, and wait until the change is in effect."""
        config["network_nics"] = [{**nic, "configure_netns": True} for nic in config.get("network_nics", ())]
        result = self.site.document(**{"uplinks": [], **config}, return_stale_udp=flush, wait="sb", wait_timeout=PATIENCE)
        for chassis in set(map(self.fabric.chassis_of, self.machines)) if "stale_udp" in result else ():
            options = {"ovs_connection": [chassis.server.endpoint], "timeout": PATIENCE, "wait_timeout": PATIENCE}
            flushed = run_udp_flush({**result["stale_udp"], **options}, False)
            assert "warnings" not in flushed, flushed
        self._record(config, result)
        if config.get("uplinks"):
            self.gateway.vsctl(
                "set Open_vSwitch . external_ids:ovn-bridge-mappings=" + ",".join(f"{name}:br-ext" for name in self.model.uplinks)
            )
        if new := [nic for name, nic in self.model.nics.items() if name not in self.machines]:
            self.fabric.attach(new)
            self.machines |= {nic["instance"]: Machine(self.fabric, nic["instance"], nic["hwaddr"], self.stack) for nic in new}
        for name, nic in self.model.nics.items():
            settings = nic["guest_config"]
            self.machines[name].configure(
                settings["addresses"], [f"{each['to']} via {each['via']} onlink" for each in settings["routes"]], nic["mtu"]
            )
        self._configure_outside()
        self.settle()
        return result

    def _record(self, config: dict[str, list[dict]], result: dict) -> None:
        model = self.model
        model.uplinks |= {each["name"]: each for each in config.get("uplinks", ())}
        for facts in result.get("networks", ()):
            options = next(each for each in config["networks"] if each["name"] == facts["name"])
            model.networks[facts["name"]] = {
                **{f"ipv{version}_nat": f"ipv{version}_address" not in options for version in (4, 6)},
                **options,
                **facts,
            }
        model.nics |= {nic["instance"]: {**nic, **facts} for nic, facts in zip(config["network_nics"], result["network_nics"])}
        model.listeners |= {
            each["listen_address"]: each if each.get("state") != "absent" else {"network": each["network"]}
            for kind in ("network_forwards", "network_load_balancers")
            for each in config.get(kind, ())
        }
        model.peers |= {frozenset((each["network"], each["target_network"])) for each in config.get("network_peers", ())}

    def _configure_outside(self) -> None:
        servers = [
            server for each in (*self.model.uplinks.values(), *self.model.networks.values()) for server in each.get("dns_nameservers", ())
        ]
        addresses, routes = [*REMOTE.values(), *(each for each in servers if not each.startswith(("10.0.", "fd42:10:")))], []
        for uplink, version in ((each, version) for each in self.model.uplinks.values() for version in (4, 6)):
            ip = f"ipv{version}"
            if gateway := uplink.get(f"{ip}_gateway") or uplink.get(f"{ip}_address"):
                addresses.append(gateway)
                routers = [
                    each for each in self.model.networks.values() if each["network"] == uplink["name"] and each[f"uplink_{ip}_address"]
                ]
                targets = [each[f"uplink_{ip}_address"] for each in routers] + uplink.get(f"{ip}_routes", [])
                if uplink.get("ovn_ingress_mode") == "routed":
                    targets = [f"{ip_interface(each[f'{ip}_address']).network} via {each[f'uplink_{ip}_address']}" for each in routers]
                # With or without NAT, the upstream router has routes to the internal listen addresses.
                targets += [
                    f"{address} via {each[f'uplink_{ip}_address']}"
                    for each in routers
                    for address in self.model.listeners
                    if each[f"{ip}_address"] and ip_interface(address).ip in ip_interface(each[f"{ip}_address"]).network
                ]
                # It also has routes to the NAT subnets that the routers must keep closed.
                targets += [
                    f"{ip_interface(each[f'{ip}_address']).network} via {each[f'uplink_{ip}_address']}"
                    for each in routers
                    if each[f"{ip}_address"] and each.get(f"{ip}_nat") and not each.get("allow_direct_routing")
                ]
                routes += [f"{each} src {REMOTE[version]}" for each in targets]
        self.machines[OUTSIDE].configure(addresses, routes)

    def settle(self) -> None:
        """Start and stop services as the model says, and wait for the health checks and the datapaths."""
        for name, machine in self.machines.items():
            machine.call("serve", [port for port in PORTS if (name, port) not in self.model.stopped])
        wait_for_chassis(self.fabric.northbound)
        deadline = time.monotonic() + PATIENCE
        while wrong := [
            row
            for row in self.southbound("Service_Monitor", "ip", "port", "protocol", "status")
            if row["status"] != ("offline" if (self.model.owner(row["ip"]), row["port"]) in self.model.stopped else "online")
        ]:
            assert time.monotonic() < deadline, wrong
            time.sleep(0.3)
        wait_for_chassis(self.fabric.northbound)
        for chassis in set(map(self.fabric.chassis_of, self.machines)):
            chassis.appctl("revalidator/purge")

    def southbound(self, table: str, *columns: str) -> list[dict]:
        with self.fabric.southbound.session() as session:
            return session.read([op.select(table, [], list(columns))])[0]

    def tell_all(self, *command: object) -> None:
        for machine in self.machines.values():
            machine.call(*command)

    def send(self, requests: list[Request], expected: set[Request] | None = None) -> dict[Request, str | None]:
        """Return the answers. A request is repeated if its answer is missing and expected, which by default all are."""
        answers: dict[Request, str | None] = {}

        def ask(some: list[Request], seconds: float) -> None:
            answers.update(zip(some, self.machines[some[0].sender].call("ask", [[*each[1:], seconds] for each in some])))

        requests = sorted(requests, key=lambda each: each in (expected or ()))  # those that time out wait together
        with ThreadPoolExecutor(len(self.machines)) as pool:
            for seconds, size in ATTEMPTS:
                for start in range(0, len(requests), size):
                    batch = requests[start : start + size]
                    groups = [[each for each in batch if each.sender == name] for name in {each.sender for each in batch}]
                    list(pool.map(ask, groups, [seconds] * len(groups)))
                requests = [each for each in requests if answers[each] is None and (expected is None or each in expected)]
        return answers

    def answer(self, *request) -> str | None:
        return self.send([Request(*request)])[Request(*request)]

    def disagreements(self, requests: list[Request]) -> list[str]:
        """Describe each request for which the packets, the model and reachability do not agree.

        The model knows no ACLs, which tests/unit/acl covers. Where one applies, reachability decides whether an answer is due.
        """
        model = self.model
        findings = dict(
            zip(
                requests,
                snapshot(self.fabric).evaluate(
                    [
                        {
                            "from": [REMOTE[each.version] if each.sender == OUTSIDE else each.sender],
                            "to": [each.address],
                            "protocol": each.protocol,
                            "port": each.port,
                        }
                        for each in requests
                    ]
                ),
            )
        )
        promised = {each for each in requests if model.answers(each) and not model.is_filtered(each) and not model.is_unreliable(each)}
        due = promised | {each for each, finding in findings.items() if finding.is_met}
        found = []
        for request, answer in self.send(requests, due).items():
            broken = findings[request].broken
            is_traced = all(request not in promised and (verdict.is_partial or verdict.caveat == UNDECIDED) for verdict in broken)
            if not (answer in model.answers(request) and is_traced if answer else request not in due):
                found.append(
                    f"{tuple(request)}: packets {answer}, model {sorted(model.answers(request))}, trace {broken[0].reason if broken else 'reached'}"
                )
        return found
