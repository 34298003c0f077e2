# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A NIC of a provider network cannot use the tunnel address of a chassis."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health.packets import solicitation

from ...support.fabric import OUTSIDE
from ...support.frames import ACK, SYN
from ...support.tenants import nic, syn
from ..document import conftest as documents
from ..document.test_format_update import make_older
from .conftest import ALLOW
from .provider_sites import LAN, MACHINE, NETWORK
from .test_provider import are_met, frames

TUNNELS = {4: "10.0.1.200", 6: "fd42:10:1::200"}
GROUP = "tunnel_guard_overlay_a1"


def chassis(**tunnels: list[str]) -> dict:
    """Return the option with which the site playbook stores the addresses."""
    return {"site_addresses": {"hosts": tunnels, "tunnels": tunnels, "complete": list(tunnels)}}


@pytest.mark.each_release
@pytest.mark.parametrize("acls", [[], ["open"]], ids=["untracked", "tracked"])
def test_only_a_chassis_or_a_router_sends_from_a_tunnel_address(site, fabric, acls):
    fabric.extend_uplink()
    # The first and the last NIC share a chassis, so a packet of the last one arrives after those of the first.
    guest, machine, router = nic("a1", 10, *acls), nic("a1", 11, *acls), nic("a1", 12, *acls, port_security=False)
    nics, rules = [guest, machine, router], {"name": "open", "ingress": [ALLOW], "egress": [ALLOW]}
    site.document(uplinks=[LAN], networks=[NETWORK], network_acls=[rules], network_nics=nics)
    fabric.attach(nics)
    site.document(uplinks=[], wait="hv", **chassis(one=list(TUNNELS.values()), two=[machine["ipv4_address"]]))

    def arrives(number, flags=SYN):
        return OUTSIDE in dict(fabric.seen(number, flags))

    for version, address in TUNNELS.items():
        forged, routed = (
            fabric.connect(each["instance"], syn(each, MACHINE, version, 6081)._replace(source=address, protocol="udp"))
            for each in (guest, router)
        )
        own = [fabric.connect(each["instance"], syn(each, MACHINE, version, 6081)._replace(protocol="udp")) for each in (guest, machine)]
        assert fabric.wait(lambda numbers=(routed, *own): all(map(arrives, numbers))) and not arrives(forged)

        # The guest answers a connection that it has attracted, which connection tracking would accept.
        attracted = fabric.connect(OUTSIDE, syn(MACHINE, guest, version, 80)._replace(destination=address))
        assert fabric.wait(lambda number=attracted: fabric.seen(number, SYN))
        fabric.send(guest["instance"], fabric.seen(attracted, SYN)[0][1].accepted())
        later = fabric.connect(guest["instance"], syn(guest, MACHINE, version, 80))
        assert fabric.wait(lambda number=later: arrives(number)) and not arrives(attracted, SYN | ACK)

    for address in (TUNNELS[4], guest["ipv4_address"]):
        request = solicitation(int(guest["hwaddr"].replace(":", ""), 16), MACHINE["ipv4_address"], address)
        fabric.chassis_of(guest["instance"]).appctl("netdev-dummy/receive", guest["instance"], request.hex())

    def arp_senders():
        return {frame[31] for frame in frames(fabric, OUTSIDE) if frame[12:14] == b"\x08\x06"}

    assert fabric.wait(lambda: 10 in arp_senders()) and 200 not in arp_senders()
    assert are_met(fabric, (guest["instance"], machine["instance"], {"port": 80})) == [True]


@pytest.mark.once
def test_the_guard_follows_the_chassis_and_the_nics(database, site, four_steps):
    def guard():
        sets = [row for row in site.rows("Address_Set") if row["name"].startswith(GROUP)]
        if not sets:
            assert GROUP not in str([site.rows("Port_Group"), site.rows("ACL")])
            return None
        return {each for row in sets for each in row["addresses"]}, {port.split("-")[3] for port in site.group(GROUP)["ports"]}

    database.nbctl("init")
    site.document(uplinks=[], **chassis(one=["10.0.1.200"]))
    assert guard() is None
    # The site playbook lists none of these resources, and they have another owner.
    team = {"owner": "team"}
    four_steps(site.document, uplinks=[LAN], networks=[NETWORK], network_nics=[nic("a1", 10)], **team)
    four_steps(site.document, uplinks=[], network_nics=[nic("a1", 11)], **team)
    assert guard() == ({"10.0.1.200"}, {"a1h10", "a1h11"})
    for change, expected in (
        (chassis(one=["10.0.1.200"], two=["10.0.1.11"]), ({"10.0.1.200", "10.0.1.11"}, {"a1h10"})),
        (chassis(one=["fd42:10:1::200"]), ({"fd42:10:1::200"}, {"a1h10", "a1h11"})),
        (chassis(), None),
        (chassis(one=["10.0.1.200"]), ({"10.0.1.200"}, {"a1h10", "a1h11"})),
        ({"network_nics": [nic("a1", 10, port_security=False)], **team}, ({"10.0.1.200"}, {"a1h11"})),
        ({"network_nics": [{**nic("a1", 10), "state": "absent"}], **team}, ({"10.0.1.200"}, {"a1h11"})),
        ({"network_nics": [nic("a1", 11, security_promiscuous=True)], **team}, ({"10.0.1.200"}, set())),
    ):
        four_steps(site.document, uplinks=[], **change)
        assert guard() == expected
        assert not site.document(check=True, uplinks=[LAN], networks=[NETWORK], **team)["changed"]
    site.document(uplinks=[], networks=[NETWORK], state="absent", force=True, **team)
    assert guard() is None


@pytest.mark.once
def test_an_older_network_gets_the_guard_with_its_confirmed_update(northbound, database, site, monkeypatch):
    database.nbctl("init")
    tasks = documents.Site(northbound)
    config = {"uplinks": [LAN], "networks": [NETWORK], "network_nics": [nic("a1", 10)]}
    tasks.apply(config)
    make_older(database, 8)
    tasks.apply({}, **chassis(one=["10.0.1.200"]))
    assert GROUP not in str(site.rows("Port_Group"))
    (line,) = tasks.apply(config, check=True)["format_changes"]
    assert "a1h10 eth0" in line and "port_security: false" in line
    assert not tasks.apply({"network_nics": [nic("a1", 10, port_security=False)]}, check=True).get("format_changes")
    monkeypatch.setenv("OVN_ACCEPT_FORMAT", "9")
    tasks.apply(config)
    assert site.group(GROUP)["ports"]
