# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Uplinks with VLANs as they are planned: not every kernel has VLAN interfaces and bridges that filter VLANs."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.links import Link
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.leaving import leaving_steps
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.native import pair_steps, trunk_warnings, vlan_steps
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.parent import find_parent
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.physical import physical_wire
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.record import read_records
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.rows import CurrentWiring
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.spec import Uplink

from .uplinks import ALIAS, BRIDGE, INNER, OUTER

CARD = Link(2, "card1", None, 9000, False, "aa:00:00:00:00:02", None, None, None, None)
VLAN = Link(3, "card1.100", "vlan", 9000, True, "aa:00:00:00:00:02", ALIAS, None, 2, None, vlan=100)
FILTERING = Link(4, "br0", "bridge", 1500, True, "aa:00:00:00:00:04", None, None, None, None, filters_vlans=True, default_pvid=1)
PLAIN = replace(FILTERING, filters_vlans=False)
WISH = Uplink("UPLINK", parent="card1", vlan=100)
NOTHING = CurrentWiring((), {}, None, None, frozenset())


class Kernel:
    """What a kernel with VLANs would tell of its links."""

    def __init__(self, *links: Link):
        self.links = links

    def get(self, name: str) -> Link | None:
        return next((link for link in self.links if link.name == name), None)

    def at(self, index: int | None) -> Link | None:
        return next((link for link in self.links if link.index == index), None)

    def names(self) -> list[str]:
        return [link.name for link in self.links]

    def with_alias(self, alias: str) -> list[Link]:
        return [link for link in self.links if link.alias == alias]

    def vlans_over(self, parent: Link) -> list[Link]:
        return [link for link in self.links if link.kind == "vlan" and link.peer == parent.index]

    def vlan_over(self, parent: Link, vlan: int) -> Link | None:
        return next((link for link in self.vlans_over(parent) if link.vlan == vlan), None)

    def sharing(self, link: Link) -> list[Link]:
        return []

    def global_addresses(self, link: Link) -> list[str]:
        return []


def commands(steps: list) -> list[str]:
    return [command for step in steps for command in step.commands()]


def plan(session, uplink: Uplink, *links: Link) -> list[str]:
    kernel = Kernel(*links)
    return commands(physical_wire(kernel, uplink, find_parent(session, kernel, uplink), NOTHING).steps)


@pytest.fixture
def session(host):
    return host.server.session()


def test_a_vlan_interface_is_made_first_and_started_after_its_card(session):
    assert plan(session, replace(WISH, gvrp=True, mtu=1500), CARD) == [
        "ip link add link card1 name card1.100 type vlan id 100 gvrp on",
        f"ip link set card1.100 alias '{ALIAS}'",
        "sysctl -w net/ipv6/conf/card1.100/disable_ipv6=1",
        "sysctl -w net/ipv6/conf/card1.100/forwarding=0",
        "ip link set card1 up",
        "ip link set card1.100 mtu 1500 up",
    ]


def test_a_vlan_interface_that_was_made_is_kept(session):
    assert plan(session, WISH, replace(CARD, up=True), VLAN) == []


def test_only_a_vlan_interface_that_was_made_is_changed(session):
    up = replace(CARD, up=True)
    assert plan(session, replace(WISH, gvrp=True), up, VLAN) == ["ip link set card1.100 type vlan gvrp on"]
    assert plan(session, replace(WISH, gvrp=True), up, replace(VLAN, alias=None)) == []


def test_a_vlan_interface_of_another_name_is_found_by_its_number(session):
    parent = find_parent(session, Kernel(CARD, replace(VLAN, name="outside", alias=None)), WISH)
    assert (parent.kind, parent.name) == ("physical", "outside")


def test_what_a_vlan_interface_of_others_was_like_is_remembered(session):
    kernel = Kernel(CARD, replace(VLAN, alias=None))
    assert "mtu=9000 up=true" in physical_wire(kernel, WISH, find_parent(session, kernel, WISH), NOTHING).record.text
    assert physical_wire(Kernel(CARD, VLAN), WISH, find_parent(session, Kernel(CARD, VLAN), WISH), NOTHING).record is None


@pytest.mark.parametrize(("uplink", "links", "match"), [
    (replace(WISH, mtu=9216), [CARD], "mtu: 9216 .*9000 of card1"),
    (replace(WISH, parent="a-long-card0"), [replace(CARD, name="a-long-card0")], "a-long-card0.100 would be too long"),
    (WISH, [CARD, replace(VLAN, vlan=200)], "vlan: card1.100 .*VLAN 200 on card1"),
    (WISH, [CARD, FILTERING, replace(VLAN, master=4)], "parent: card1.100 .*br0"),
])
def test_a_vlan_that_does_not_fit(session, uplink, links, match):
    with pytest.raises(InvalidInput, match=match):
        find_parent(session, Kernel(*links), uplink)


@pytest.mark.parametrize("master", [FILTERING, replace(FILTERING, name="bond0", kind="bond")])
def test_a_bond_or_a_bridge_keeps_the_vlans_of_its_cards(session, master):
    card = replace(CARD, master=master.index)
    with pytest.raises(InvalidInput, match=f"parent: .*card1 belongs to {master.name}.* VLAN 100.* Use {master.name} as the parent"):
        find_parent(session, Kernel(card, master), WISH)
    assert find_parent(session, Kernel(card, master, VLAN), WISH).link == VLAN, "one that is there takes nothing more"


def test_a_bridge_of_open_vswitch_keeps_the_vlans_of_its_cards(host, session):
    host.run("bridge", name="br-ex", datapath_type="netdev")
    host.run("port", bridge="br-ex", name="card1")
    with pytest.raises(InvalidInput, match="parent: .*card1 belongs to br-ex.* VLAN 100"):
        find_parent(session, Kernel(CARD), WISH)
    assert find_parent(session, Kernel(replace(CARD, name="br-ex")), replace(WISH, parent="br-ex")).name == "br-ex.100"
    host.card("card2")
    host.run("uplink", name="WHOLE", parent="card2", datapath_type="netdev")
    assert find_parent(session, Kernel(replace(CARD, name="card2")), replace(WISH, parent="card2")).name == "card2.100"


def test_vlans_of_others_over_a_card_keep_their_mtu(session):
    """The kernel hands them their frames before Open vSwitch gets any, and lowers their MTU with the card's."""
    whole, theirs = replace(WISH, vlan=None), replace(VLAN, alias=None)
    with pytest.raises(InvalidInput, match="mtu: 1500 .*card1.100 .*9000"):
        find_parent(session, Kernel(CARD, theirs), replace(whole, mtu=1500))
    assert find_parent(session, Kernel(CARD, theirs), replace(whole, mtu=9000)).name == "card1"


def test_a_linux_bridge_with_a_vlan_is_left_to_itself_or_has_an_interface_over_it(session):
    over = replace(WISH, parent="br0")
    assert find_parent(session, Kernel(FILTERING), over).kind == "native_bridge"
    parent = find_parent(session, Kernel(PLAIN), replace(over, type="physical"))
    assert (parent.kind, parent.name, parent.below) == ("physical", "br0.100", PLAIN)


def test_a_bridge_that_gives_ports_no_vlan_wants_one(session):
    with pytest.raises(InvalidInput, match="vlan: .*is required.*br0"):
        find_parent(session, Kernel(replace(FILTERING, default_pvid=0)), replace(WISH, parent="br0", vlan=None))


def test_a_vlan_interface_that_was_made_goes_and_its_card_stays():
    ports = {BRIDGE: {"card1.100": {"overlay_uplink": "UPLINK"}}}
    wiring = CurrentWiring((BRIDGE,), ports, BRIDGE, None, frozenset())
    assert commands(leaving_steps(Kernel(CARD, VLAN), WISH, wiring)) == ["ip link delete card1.100"]


def test_a_card_that_begins_to_carry_the_vlan_stays_up():
    was = tuple(read_records({"overlay_before:card1": f"uplink=UPLINK index=2 address={CARD.address} mtu=1500 up=false"}))
    wiring = CurrentWiring((BRIDGE,), {BRIDGE: {"card1": {"overlay_uplink": "UPLINK"}}}, BRIDGE, None, frozenset(), was)
    up = replace(CARD, up=True, mtu=1500)
    assert commands(leaving_steps(Kernel(up), WISH, wiring, frozenset(["card1.100"]), "card1")) == []
    assert commands(leaving_steps(Kernel(up), WISH, wiring)) == ["ip link set card1 down"]
    others = replace(VLAN, alias=None, vlan=200)
    assert commands(leaving_steps(Kernel(up, others), WISH, wiring)) == [], "a VLAN of somebody else needs it"


@pytest.mark.parametrize(("vlan", "bridge", "now", "expected"), [
    (100, FILTERING, {1: True}, [f"bridge vlan delete dev {INNER} vid 1", f"bridge vlan add dev {INNER} vid 100 pvid untagged"]),
    (100, FILTERING, {100: True}, []),
    (100, FILTERING, {100: False}, [f"bridge vlan add dev {INNER} vid 100 pvid untagged"]),
    (100, FILTERING, {1: False, 100: True}, [f"bridge vlan delete dev {INNER} vid 1"]),
    (1, FILTERING, {1: True}, []),
    (None, FILTERING, {1: True}, []),
    (None, FILTERING, {100: True}, [f"bridge vlan delete dev {INNER} vid 100", f"bridge vlan add dev {INNER} vid 1 pvid untagged"]),
    (None, PLAIN, {}, []),
])
def test_the_port_of_a_bridge_carries_the_uplinks_vlan_and_no_other(vlan, bridge, now, expected):
    assert commands(vlan_steps(replace(WISH, vlan=vlan), INNER, bridge, now)) == expected


def test_no_frame_of_the_default_vlan_passes_while_the_pair_is_made():
    done = commands(pair_steps(replace(WISH, parent="br0"), FILTERING, None, None, {}))
    last = [f"ip link set {INNER} master br0", f"bridge vlan delete dev {INNER} vid 1",
            f"bridge vlan add dev {INNER} vid 100 pvid untagged", f"ip link set {OUTER} up", f"ip link set {INNER} up"]
    assert done[-5:] == last


def test_another_bridge_gives_the_pair_its_default_vlan_again():
    inner = Link(5, INNER, "veth", 1500, True, "fe:ff:00:00:00:05", ALIAS, 9, 6, None)
    outer = replace(inner, index=6, name=OUTER, peer=5, master=None)
    done = commands(pair_steps(replace(WISH, parent="br0"), FILTERING, inner, outer, {100: True}))
    assert done == [f"ip link set {INNER} master br0", f"bridge vlan delete dev {INNER} vid 1",
                    f"bridge vlan add dev {INNER} vid 100 pvid untagged"]


def test_tagged_vlans_are_added_in_ranges_and_removed():
    uplink = replace(WISH, vlan_tagged=["1", "98-102"])
    assert commands(vlan_steps(uplink, INNER, FILTERING, {1: True, 7: False})) == [
        f"bridge vlan delete dev {INNER} vid 7", *(f"bridge vlan add dev {INNER} vid {each}" for each in ("1", "98-99", "101-102", "100 pvid untagged"))]
    assert not vlan_steps(uplink, INNER, FILTERING, {vlan: vlan == 100 for vlan in (1, *range(98, 103))})


def test_tagged_vlans_require_a_filtering_bridge(session):
    with pytest.raises(InvalidInput) as error:
        find_parent(session, Kernel(CARD), replace(WISH, vlan_tagged=["7"]))
    assert error.value.faults[0].path == "vlan_tagged"


@pytest.mark.parametrize(
    ("link", "kind", "remedy"),
    [
        (CARD, "auto", "ip link add BRIDGE up type bridge vlan_filtering 1"),
        (PLAIN, "auto", "ip link set br0 type bridge vlan_filtering 1"),
        (FILTERING, "physical", "type auto"),
    ],
)
def test_the_error_about_tagged_vlans_leads_to_a_trunk(session, link, kind, remedy):
    with pytest.raises(InvalidInput) as error:
        find_parent(session, Kernel(link), Uplink("UPLINK", type=kind, parent=link.name, vlan_tagged=["7-9"]))
    (fault,) = error.value.faults
    assert remedy in fault.message and "bridge vlan add dev PORT vid 7-9" in fault.message


@pytest.mark.parametrize(("listed", "missing"), [(None, None), (["10", "20-29"], None), (["10", "30", "40-49"], "30, 40-49")])
def test_tagged_vlans_that_only_the_uplink_carries_cause_a_warning(listed, missing):
    vlans = {"br0": {1: True}, "card1": {1: True, 10: False, 25: False}, INNER: {30: False}}
    kernel = Kernel(FILTERING, CARD, replace(CARD, name=INNER))
    kernel.ports_of = lambda _bridge: ["card1", INNER]
    kernel.carried_vlans = lambda names: {vlan for name in names for vlan in vlans[name]}
    warnings = trunk_warnings(kernel, Uplink("UPLINK", parent="br0", vlan_tagged=listed), FILTERING)
    assert [f": {missing}." in text for text in warnings] == ([True] if missing else [])
