# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A negative expectation passes only if the configuration blocks every packet, and a positive one only if the reply returns.

Most ACLs here are written with ovn-nbctl, because the rows of the network_acl module do not have these gaps.
"""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.reach.reasons import ONE_WAY, OUTAGE, UNDECIDED

from .conftest import SITE, Site
from .test_paths import forbid, nbctl, open_paths

pytestmark = pytest.mark.each_release
C1, C3, WWW = (f"overlay-front-instance-{name}-eth0" for name in ("c1", "c3", "www"))


def to_c3(match: str, action: str = "drop", priority: int = 900) -> str:
    return f"""acl-add overlay-front-ls-int to-lport {priority} 'outport == "{C3}" && {match}' {action}"""


def failures(site: Site, *expectations: dict[str, object], ignore_down: bool = True) -> list[str]:
    return [" ".join(each["broken"]) for each in site.expect(*expectations, ignore_down=ignore_down)["expectations"]]


def test_each_bypass_is_found(site: Site) -> None:
    site.networks(network_nics=[{"network": "front", "instance": "c1", "ipv4_address": "10.10.1.10", "ipv4_routes": ["10.77.0.0/24"]}])
    site.networks(networks=[{**SITE["networks"][0], "dns_mode": "none"}])  # on OVN 23.03, DNS records open all UDP ports
    gaps = {
        "ip6.dst == fe80::/64": "link-local address fe80::",
        "ip6.src == fe80::/64": "source address fe80::",
        "eth.bcast && ip4.dst == 255.255.255.255": "broadcast address 255.255.255.255",
        "ip4.dst == 10.10.1.255": "broadcast address 10.10.1.255",
        "eth.mcast && ip4.mcast": "multicast address 2",
        "eth.mcast && ip6": "multicast address ff0",
        "ip.ttl == 63": "the router",
        "ip4.src == 10.77.0.0/24": "source address 10.77.0.",
    }
    nbctl(site, to_c3("ip"), *(to_c3(f"udp.dst == {port} && {gap}", "allow", 901) for port, gap in enumerate(gaps, 2)))
    closed, *found = open_paths(site, *(forbid("c1", "c3", port, protocol="udp") for port in range(1, len(gaps) + 2)))
    assert not closed
    for label, paths in zip(gaps.values(), found):
        assert paths and all(label in path for path in paths), label
    assert open_paths(site, forbid("c1", "c3", 2, protocol="udp", direct=True)) == [set()]


@pytest.mark.parametrize(("network", "instance", "address"), [("apart", "lonely", "10.10.3.10"), ("empty", "e1", "10.10.4.10")])
def test_only_a_host_on_the_uplink_has_a_direct_route_and_only_if_it_is_allowed(
    site: Site, network: str, instance: str, address: str
) -> None:
    site.networks(
        wait="sb",
        network_peers=[{"network": "apart", "target_network": "empty"}],
        network_nics=[{"network": "empty", "instance": "e1", "ipv4_address": "10.10.4.10"}],
    )
    forbidden = forbid("outside", instance), forbid("198.18.1.7", instance)
    assert open_paths(site, *forbidden) == [set(), set()]
    options = next(each for each in SITE["networks"] if each["name"] == network)
    site.networks(wait="sb", networks=[{**options, "allow_direct_routing": True}])
    assert open_paths(site, *forbidden) == [set(), {f"a route to {address} via router overlay-apart-lr"}]


def test_an_address_rule_misses_link_local_and_spoofed_addresses(site: Site) -> None:
    """Network back has no IPv6 subnet."""
    site.networks(
        wait="sb",
        network_acls=[{"name": "db", "ingress": [{"action": "allow"}, {"action": "drop", "source": "10.10.2.20,10.10.1.10"}]}],
        network_nics=[
            {"network": "back", "instance": "near", "ipv4_address": "10.10.2.20"},
            {"network": "front", "instance": "c1", "ipv4_address": "10.10.1.10", "port_security": False},
        ],
    )
    assert "link-local address" in failures(site, forbid("near", "db1", 22))[0]
    result = site.expect(forbid("c1", "db1", 22))
    assert "failed" not in result and "source address 10.10.1.254" in result["warnings"][0]
    site.networks(wait="sb", network_nics=[{"network": "front", "instance": "c1", "ipv4_address": "10.10.1.10"}])
    assert not {"failed", "warnings"} & set(site.expect(forbid("c1", "db1", 22)))


def test_the_sender_chooses_its_source_port_and_may_be_named_by_any_address(site: Site) -> None:
    site.networks(
        wait="sb",
        network_acls=[{"name": "db", "ingress": [{"action": "allow", "protocol": "udp", "source_port": "123"}]}],
        network_nics=[
            {
                "network": "front",
                "instance": "c1",
                "ipv4_address": "10.10.1.10",
                "hwaddr": "02:00:00:00:00:10",
                "ipv4_routes": ["10.77.0.0/24"],
            }
        ],
    )
    assert open_paths(site, forbid("c3", "db1", 514, protocol="udp"), forbid("c3", "db1", 514)) == [{"source port 123"}, set()]
    routed, link_local, unassigned = failures(site, forbid("10.77.0.5", "c3"), forbid("c3", "fe80::ff:fe00:10"), forbid("10.10.1.99", "c3"))
    assert "c1 eth0 (10.77.0.5)" in routed and "c1 eth0 (fe80::" in link_local and UNDECIDED in unassigned


def test_an_outage_is_no_isolation(site: Site) -> None:
    direct, forwarded, blocked = failures(
        site, forbid("c1", "c3"), forbid("outside", "www", 443), forbid("c1", "www", 22), ignore_down=False
    )
    assert OUTAGE in direct and OUTAGE in forwarded and "forward 203.0.113.5" in forwarded and not blocked
    nbctl(
        site,
        "lb-add checked 203.0.113.30:80 10.10.3.10:80 tcp",
        "lr-lb-add overlay-apart-lr checked",
        """--id=@check create Load_Balancer_Health_Check 'vip="203.0.113.30:80"'""",
        "set Load_Balancer checked health_check=@check ip_port_mappings:10.10.3.10=overlay-apart-instance-lonely-eth0:10.10.3.250",
    )
    sbctl = ["ovn-sbctl", f"--db={site.southbound.endpoint}"]
    monitor = subprocess.check_output([*sbctl, "--bare", "--columns=_uuid", "list", "Service_Monitor"], text=True).strip()
    subprocess.run([*sbctl, "set", "Service_Monitor", monitor, "status=offline"], check=True)
    nbctl(site, "sync")
    forbidden = forbid("outside", "lonely", 80), forbid("outside", "203.0.113.30", 80)
    assert all(UNDECIDED in each for each in failures(site, *forbidden, ignore_down=False))
    assert all(" reaches " in each for each in failures(site, *forbidden))


def test_a_lost_reply_meets_no_expectation(site: Site) -> None:
    """Only the requests to c3 bypass connection tracking, so its TCP and ping replies are invalid. No rule allows those of www."""
    site.networks(network_acls=[{"name": "web", "ingress": [{"action": "allow-stateless"}]}])
    nbctl(site, to_c3("ip", "allow-stateless"), to_c3("sctp", "allow-related"))
    one_way = [forbid("c1", "c3", 80), forbid("c1", "c3"), forbid("outside", "203.0.113.5", 80)]
    assert [ONE_WAY in each for each in failures(site, *one_way)] == [True] * 3
    assert all(failures(site, *({**each, "reachable": True} for each in one_way)))
    answered, lost = failures(site, *({"from": "c1", "to": name, "protocol": "udp", "port": 514} for name in ("c3", "www")))
    assert not answered and "the reply does not return" in lost


def test_a_port_group_does_not_block_a_sender_on_another_chassis(site: Site) -> None:
    nbctl(
        site,
        f"pg-add senders {C1} {WWW}",
        to_c3("inport == @senders"),
        *(f"set Logical_Switch_Port {port} options:requested-chassis={host}" for port, host in ((C1, "h1"), (C3, "h2"), (WWW, "h2"))),
    )
    remote, local = failures(site, *(forbid(name, "c3", direct=True) for name in ("c1", "www")))
    assert UNDECIDED in remote and not local


def test_a_port_group_does_not_pass_a_broadcast_from_another_chassis_to_the_next_tier(site: Site) -> None:
    if "tier" not in site.northbound.session().schema["ACL"].columns:
        pytest.skip("tiers need OVN 23.06")
    add, to_c1 = "acl-add overlay-front-ls-int to-lport", f'outport == "{C1}"'
    site.networks(wait="sb", network_nics=[{"network": "front", "instance": "www", "ipv4_address": "10.10.1.20", "security_acls": []}])
    nbctl(
        site,
        f"pg-add senders {C3}",
        *(f"set Logical_Switch_Port {port} options:requested-chassis={host}" for port, host in ((C3, "h1"), (C1, "h2"))),
        "acl-del overlay-front-ls-int",
        f"{add} 990 '{to_c1} && !eth.mcast' drop",
        f"{add} 900 'inport == @senders && eth.mcast' pass",
        f"{add} 800 '{to_c1} && eth.mcast' allow",
        f"--tier=1 {add} 900 '{to_c1}' drop",
    )
    assert UNDECIDED in failures(site, forbid("c3", "c1", 514, protocol="udp"))[0]


def test_port_security_hides_no_routed_prefix_shared_address_or_hairpin(site: Site) -> None:
    secured = {"network": "front", "port_security": True, "shared_addresses": ["10.10.1.50"]}
    site.networks(
        wait="sb",
        network_acls=[{"name": "web", "ingress": [{"action": "allow"}, {"action": "drop", "source": "10.10.1.20"}]}],
        network_nics=[
            {**secured, "instance": "www", "ipv4_address": "10.10.1.20", "security_acls": ["web"]},
            {**secured, "instance": "c3", "ipv4_address": "10.10.1.30", "ipv4_routes_external": ["203.0.113.64/28"]},
        ],
        network_forwards=[{"network": "front", "listen_address": "203.0.113.7", "target_address": "10.10.1.50"}],
    )
    assert open_paths(site, forbid("outside", "c3", 22), forbid("outside", "www", 22)) == [
        {"routed prefix 203.0.113.64/28", "forward 203.0.113.7"},
        {"forward 203.0.113.7"},
    ]
    assert failures(
        site,
        {"from": "outside", "to": "203.0.113.70,203.0.113.7", "port": 22},
        {"from": "c1", "to": "10.10.1.50"},
        {"from": "www", "to": "203.0.113.5", "port": 80},
    ) == ["", "", ""]
