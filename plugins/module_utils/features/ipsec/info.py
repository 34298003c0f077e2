# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ipsec_info module: check whether a chassis can encrypt its tunnels, and whether it does."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ...arguments import OPEN_VSWITCH_CONNECTION
from ...connect import Connection
from ...errors import Fault, InvalidInput, NotReached, first_few
from ...firewall.firewalld import firewalld_warnings
from ...firewall.ports import IKE_PORTS, source_address
from ...firewall.ufw import ufw_warnings
from ...ovsdb import operations as op
from ...pki.info import FINDING, WARNING
from ...pki.openssl import read_certificate, spelt
from ...system import xfrm
from ...system.host_changes import read
from . import credentials, services, strongswan

ARGUMENTS = {
    **OPEN_VSWITCH_CONNECTION,
    "check": {"type": "str", "choices": ["health", "probe", "requirements", "sending", "receiving"], "default": "health"},
    "address": {"type": "str"},
    "peers": {"type": "list", "elements": "str", "default": []},
    "received_from": {"type": "list", "elements": "str", "default": []},
    "since": {"type": "dict"},
}
SITE = "Run the playbook overlay.ovn.site."
FIREWALL = f"Allow UDP ports 500 and 4500 and the ESP protocol between the chassis, and read journalctl -u {services.IKE}."
HEALTH_WAIT = 5


@dataclass(frozen=True)
class Switch:
    """The Open vSwitch settings that affect IPsec."""

    datapath: str = ""
    external_ids: dict[str, str] = field(default_factory=dict)
    other_config: dict[str, str] = field(default_factory=dict)
    # Whether ovn-controller requests encryption, by the remote address of each tunnel.
    tunnels: dict[str, bool] = field(default_factory=dict)

    @property
    def peers(self) -> list[str]:
        """The remote addresses of the tunnels for which ovn-controller requests encryption."""
        return [peer for peer, encrypted in self.tunnels.items() if encrypted]


def read_switch(connection: Connection) -> Switch:
    """Return the settings of Open vSwitch, which are empty if it is not running yet."""
    if all(each.startswith("unix:") and not Path(each[len("unix:") :]).exists() for each in connection.ovs):
        return Switch()
    with connection.open_vswitch() as session:
        roots, bridges, interfaces = session.read(
            [
                op.select("Open_vSwitch", [], ["external_ids", "other_config"]),
                op.select("Bridge", [], ["name", "datapath_type"]),
                op.select("Interface", [["type", "==", "geneve"]], ["name", "options"]),
            ]
        )
    external_ids, other_config = (roots[0]["external_ids"], roots[0]["other_config"]) if roots else ({}, {})
    datapath = next((each["datapath_type"] for each in bridges if each["name"] == external_ids.get("ovn-bridge", "br-int")), "")
    tunnels = {
        spelt(each["options"].get("remote_ip", "")): "remote_name" in each["options"]
        for each in interfaces
        if each["name"].startswith("ovn")
    }
    return Switch(datapath, external_ids, other_config, tunnels)


def run_ipsec_info(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Run the ipsec_info module and return its result."""
    peers = [spelt(peer) for peer in params["peers"]]
    if params["check"] in ("sending", "receiving"):
        if silent := _silent_peers(peers, params["check"] == "receiving", params["timeout"]):
            what = "received from" if params["check"] == "receiving" else "sent to"
            raise NotReached(f"No encrypted packet was {what} {first_few(silent)} within {params['timeout']} s. {FIREWALL}")
        services.wait_for_monitor()
        return {"changed": False}
    switch = read_switch(Connection.of(params))
    if params["check"] == "health":
        return {"changed": False, **_health(switch, peers, params["received_from"], params["since"])}
    if params["check"] == "probe":
        _silent_peers(switch.peers, False, HEALTH_WAIT)
        return {
            "changed": False,
            "address": spelt(switch.external_ids.get("ovn-encap-ip", "")),
            "counters": xfrm.association_counts(),
            "received_from": sorted(+xfrm.packet_counts(params["since"])[1]),
        }
    address = spelt(params["address"] or "")
    if faults := [*switch_faults(switch), *_host_faults(address, peers)]:
        raise InvalidInput(faults)
    return {
        "changed": False,
        "warnings": firewalld_warnings(dict.fromkeys(peers, IKE_PORTS)) + ufw_warnings(dict.fromkeys(peers, [*IKE_PORTS, "esp"])),
    }


def _silent_peers(peers: list[str], receiving: bool, timeout: float) -> list[str]:
    """Probe all peers until encrypted packets were counted for each. Return the peers that have none at the timeout."""
    deadline = time.monotonic() + timeout
    while True:
        for peer in peers:
            xfrm.probe(peer)
        sent, received = xfrm.packet_counts()
        silent = [peer for peer in peers if not sent[peer] or receiving and not received[peer]]
        if not silent or time.monotonic() > deadline:
            return silent
        time.sleep(0.5)


def switch_faults(switch: Switch) -> Iterator[Fault]:
    """Yield an error for each current Open vSwitch setting that rules out IPsec."""
    if switch.datapath not in ("", "system"):
        yield Fault(
            "datapath_type", f"the integration bridge uses the {switch.datapath} datapath, which cannot encrypt. Use the kernel datapath."
        )
    for key, values in (("hw-offload", switch.other_config), ("ovn-enable-flow-based-tunnels", switch.external_ids)):
        if values.get(key, "").lower() == "true":
            yield Fault(
                key, "this Open vSwitch setting is true, so tunnel traffic would bypass IPsec. Set it to false, or unset ovn_ipsec."
            )
    certificate = switch.other_config.get("certificate", "")
    if certificate and not Path(certificate).name.startswith(credentials.PREFIX):
        yield Fault("other_config:certificate", f"Open vSwitch already uses {certificate} for IPsec. Remove that configuration first.")


def _host_faults(address: str, peers: list[str]) -> Iterator[Fault]:
    if not xfrm.supports_esp(":" in address):
        yield Fault(
            "", "The kernel does not support ESP with AES-GCM. Make sure that the modules xfrm_user, esp4 or esp6, and gcm can be loaded."
        )
    yield from strongswan.configuration_faults()
    for package, program in (("charon-systemd", "/usr/sbin/charon-systemd"), ("libreswan", "/usr/libexec/ipsec/pluto")):
        if Path(program).exists():
            yield Fault("", f"The package {package} is installed, and a host can run only one IKE daemon. Remove the package first.")
    for peer in peers if address else ():
        if (source := source_address(peer)) not in (address, None):
            yield Fault(
                f"route to {peer}",
                (
                    f"strongSwan would use the route's source address {source}, but the tunnel address is {address}. "
                    f"Add 'src {address}' to the route, or change ovn_encap_ip."
                ),
            )


def _health(
    switch: Switch, probing: Collection[str], received_earlier: Collection[str], since: dict[str, int] | None = None
) -> dict[str, Any]:
    """Return the findings and lines. C(probing) are the peers that have just sent test packets; the others may simply be idle."""
    findings = []

    def report(name: str, message: str, remedy: str = SITE, severity: str = "error") -> None:
        findings.append({"id": f"ipsec-{name}", "severity": severity, "message": message, "remedy": remedy})

    if stopped := [unit for unit in (services.IKE, services.MONITOR) if not services.is_active(unit)]:
        report("daemon-stopped", f"These IPsec services are not running: {', '.join(stopped)}")
    if clear := [peer for peer, encrypted in switch.tunnels.items() if not encrypted]:
        report("disabled", f"OVN does not request encryption for the tunnels to {first_few(clear)}")
    if xfrm.block_policies() != len(xfrm.BLOCK_SELECTORS):
        report(
            "not-enforced",
            "The kernel policies that block unencrypted Geneve packets are missing",
            f"{SITE} If all policies were flushed, also run 'systemctl restart {services.IKE}' on the host.",
        )
    pem = read(Path(switch.other_config["certificate"])) if switch.other_config.get("certificate") else ""
    days = int((read_certificate(pem).ends - time.time()) // 86400) if pem else -1
    if days < WARNING:
        state = f"expires in {days} days" if days >= 0 else "has expired" if pem else "is missing"
        report("certificate", f"The IPsec certificate {state}", severity="error" if days < FINDING else "warning")
    silent = _silent_peers(switch.peers, False, 0 if stopped else HEALTH_WAIT)
    if silent and not stopped:
        report("peer-down", f"There is no IPsec connection to {first_few(silent)}", f"Check that the peer is running. {FIREWALL}")
    received = {*+xfrm.packet_counts(since)[1], *received_earlier}
    one_way = [peer for peer in switch.peers if peer not in silent and peer not in received]
    if blocked := [peer for peer in one_way if peer in probing]:
        report(
            "not-receiving",
            f"The key exchange with {first_few(blocked)} succeeded, but encrypted packets from there do not arrive",
            FIREWALL,
        )
    if untested := [peer for peer in one_way if peer not in probing]:
        report(
            "not-tested",
            f"No encrypted packet was received from {first_few(untested)}, and no test packets were sent from there",
            "Run the playbook overlay.ovn.status when it can reach all chassis.",
            "warning",
        )
    connected = len(switch.peers) - len(silent) - len(one_way)
    return {"findings": findings, "lines": [f"{connected} of {len(switch.tunnels)} tunnels are encrypted and connected"]}
