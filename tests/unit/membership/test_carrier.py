# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Maintenance moves no working network to a gateway without carrier. The databases are real, and the hosts' answers are simulated."""

from __future__ import annotations

import random
from types import SimpleNamespace

import pytest
from ansible.errors import AnsibleConnectionFailure

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import carrier, maintenance
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.gateway_moves import Prediction
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ...support.planning import Inventory
from ..health.conftest import run
from .conftest import UPLINK

pytestmark = pytest.mark.once
# The inventory name of each chassis.
HOSTS = {"host1": "alpha", "host2": "beta", "host3": "gamma"}
OTHER = {"name": "OTHER", "ipv4_gateway": "198.18.2.1/24", "ipv4_ovn_ranges": ["198.18.2.100-198.18.2.120"]}


class Site:
    """The network web prefers host1, then host2, then host3."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.connections = {"nb_connection": [cluster.north.endpoint], "sb_connection": [cluster.south.endpoint]}
        self.variables = {"ovn_northbound_connection": [cluster.north.endpoint], "ovn_southbound_connection": [cluster.south.endpoint]}
        self.run("networks", networks=[{"name": "net1"}, {"name": "net2"}], state="absent", wait="none")
        for name in HOSTS:
            self.report(name)
        self.network("web", *HOSTS, chassis_order=list(HOSTS))

    def run(self, module, **options):
        return run(module, **self.connections, **options)

    def info(self):
        return self.run("networks_info", document_only=True, membership=True)

    def network(self, name, *chassis, uplink=None, **options):
        uplink = uplink or UPLINK
        subnet = f"10.{sum(name.encode()) % 250}.1.1/24"
        network = {"name": name, "network": uplink["name"], "ipv4_address": subnet, "ipv6_address": "none", "chassis": list(chassis)}
        self.run("networks", uplinks=[uplink], networks=[{**network, "ipv4_nat": False, **options}], wait="none", force=True)
        self.fail_over()

    def fail_over(self):
        """Bind each gateway as OVN would, and return the active chassis by network."""
        active = {}
        for group in self.info()["membership"]["gateways"]:
            active[group["network"]] = max(group["chassis"], key=lambda each: each["priority"], default={}).get("name")
            self.cluster.bind(group["port"], active[group["network"]])
        return active

    def set(self, name, state, **options):
        self.cluster.run("membership", name=name, state=state, force=True, **options)
        return self.fail_over()

    def report(self, name, failed=""):
        settings = [["ovn-bridge-mappings", "UPLINK:br0,OTHER:br1"], ["ovn-cms-options", f"overlay_failed_uplinks={failed}"]]
        self.cluster.south.session().commit([op.update("Chassis", [["name", "==", name]], {"other_config": ["map", settings]})])

    def check(self, change, *chassis, check_mode=False, planned=None, timeout=0, **states):
        """Run the steps, and return the verdict. A state applies to UPLINK, and is up by default."""
        planned = {"__network_planned": planned or {"joins": [], "leaves": []}}
        inventory = Inventory({host: {"ovn_system_id": name, **planned} for name, host in HOSTS.items()}, **self.variables)
        inventory.play["ansible_check_mode"] = check_mode
        self.contacted = {}

        def health(name, arguments):
            self.contacted[HOSTS[name]] = arguments["wait_timeout"]
            state = states.get(name, "up")
            if state == "unreachable":
                run_state.append(run_state.UNREACHABLE, HOSTS[name])
                raise AnsibleConnectionFailure("timed out")
            own = {"UPLINK": "failed" if state in ("stopped", "renamed") else state, "OTHER": "up"}
            interfaces = [{"name": "eth1", "state": "no carrier"}]
            return {
                "controller": {"state": "stopped" if state == "stopped" else "running"},
                "carrier": {
                    "system_id": state if state == "renamed" else name,
                    "uplinks": {each["name"]: {"state": own[each["name"]], "interfaces": interfaces} for each in arguments["uplinks"]},
                },
            }

        options = {"chassis": list(chassis), "change": change, "timeout": timeout}
        for probe in carrier.plan(Context(inventory.site(), lambda _module, _arguments: self.info(), options))["probes"]:
            assert probe["host"] == HOSTS[probe["chassis"]]
            options = {**probe, "timeout": 60}
            carrier.read(Context(inventory.site(), lambda _module, arguments, name=probe["chassis"]: health(name, arguments), options))
        return carrier.evaluate(Context(inventory.site(), None))

    def refusal(self, *arguments, **states):
        with pytest.raises(PlanError) as error:
            self.check(*arguments, **states)
        return str(error.value)

    def accepts(self, *arguments, **states):
        return self.check(*arguments, **states) == {"rejected": {}, "first": []}


@pytest.fixture
def site(cluster):
    return Site(cluster)


def test_only_the_successor_counts(site):
    for check_mode in (False, True):
        message = site.refusal("leave", "host1", host2="failed", check_mode=check_mode)
        assert all(word in message for word in ("web", "beta", "UPLINK", "eth1", "ovn_evacuate_force")), message
    assert site.accepts("leave", "host1", host3="failed") and list(site.contacted) == ["alpha", "beta"]
    assert site.accepts("leave", "host2", host2="failed", host3="failed") and not site.contacted
    site.set("host2", "evacuated")
    assert site.accepts("leave", "host1", host2="failed")
    assert "gamma" in site.refusal("leave", "host1", host3="failed")
    site.variables["ovn_evacuate_force"] = True
    assert site.accepts("leave", "host1", host3="failed") and not site.contacted


def test_an_uncertain_successor_stops_nothing(site):
    for state in ("unknown", "unreachable", "stopped", "renamed"):
        assert site.accepts("leave", "host1", host2=state)
        assert (len(journal.read().notices), journal.read().unreachable) == (state != "unknown", [])


def test_a_network_that_may_be_offline_already_can_move(site):
    for state in ("failed", "unknown", "unreachable", "stopped"):
        assert site.accepts("leave", "host1", host1=state, host2="failed") and list(site.contacted) == ["alpha"]
    site.cluster.bind("cr-overlay-web-lr-lrp-ext", None)
    assert site.accepts("leave", "host1", host2="failed")


def test_a_host_that_was_unreachable_is_not_tried_again(site, monkeypatch):
    monkeypatch.setattr(journal, "connection_errors", lambda: {"alpha": "timed out"})
    assert site.accepts("leave", "host1", host2="failed") and not site.contacted


def test_a_cable_that_no_moved_network_uses(site):
    site.network("web", *HOSTS, chassis_order=["host3", "host2", "host1"])
    site.network("db", *HOSTS, uplink=OTHER, chassis_order=list(HOSTS))
    assert site.accepts("leave", "host1", host2="failed") and list(site.contacted) == ["alpha", "beta"]


def test_a_managed_bridge_is_not_read(site):
    site.run("networks", networks=[{"name": "web"}], state="absent", wait="none")
    bridge = {
        "name": "ovnbr0",
        "type": "bridge",
        "managed": True,
        "ipv4_nat": False,
        "ipv4_address": "10.173.0.1/24",
        "ipv6_address": "none",
    }
    site.network("nat", *HOSTS, uplink={**bridge, "ipv4_ovn_ranges": ["10.173.0.100-10.173.0.120"]}, chassis_order=list(HOSTS))
    assert site.fail_over() == {"nat": "host1"}
    assert site.accepts("leave", "host1", host2="failed") and not site.contacted


def test_uplink_failover_passes_over_a_reported_failure(site):
    site.report("host2", "UPLINK")
    assert site.accepts("leave", "host1", host2="failed") and "gamma" in site.contacted
    site.set("host1", "evacuated")
    site.report("host1", "UPLINK")
    assert site.accepts("return", "host1", host1="failed")


def test_a_returning_host_passes_its_hold_time_first(site, monkeypatch):
    site.set("host1", "evacuated")
    site.report("host1", "UPLINK")
    monkeypatch.setattr(carrier, "time", SimpleNamespace(monotonic=lambda: 0, sleep=lambda _seconds: site.report("host1")))
    assert site.accepts("rejoin", "host1", check_mode=True, timeout=60) and not site.contacted
    assert site.accepts("rejoin", "host1", timeout=60) and "alpha" in site.contacted


def test_the_module_moves_no_network_to_an_uplink_that_reports_a_failure(site):
    web = {"name": "web", "ipv4_address": "10.68.1.1/24", "ipv6_address": "none", "ipv4_nat": False, "chassis": list(HOSTS)}
    move = {"uplinks": [OTHER], "networks": [{**web, "network": "OTHER"}], "wait": "none", "wait_timeout": 0}
    site.report("host2", "OTHER")
    with pytest.raises(InvalidInput) as error:
        site.run("networks", **move)
    assert [fault.where for fault in error.value.faults] == ["networks[0].network"]
    assert site.info()["document"]["networks"][0]["network"] == "UPLINK"
    # A network without a working uplink may move anywhere.
    for name in HOSTS:
        site.report(name, "OTHER:UPLINK")
    assert site.run("networks", **move)["changed"]


def test_a_cold_standby(site):
    site.run("networks", networks=[{"name": "web"}], state="absent", wait="none")
    site.network("web", "host1", chassis_standby=["host3", "host2"])
    assert "gamma" in site.refusal("leave", "host1", host3="failed")
    assert site.accepts("leave", "host1", host2="failed")
    site.set("host1", "evacuated")
    assert list(site.check("return", "host1", host1="failed")["rejected"]) == ["host1"]


def test_hosts_that_leave_together(site):
    assert site.check("leave", "host1", "host2", host2="failed") == {"rejected": {}, "first": ["host2"]}
    assert "gamma" in site.refusal("leave", "host1", "host2", host3="failed")
    assert "beta" in site.refusal("leave_in_turn", *HOSTS, host2="failed")
    assert site.accepts("leave_in_turn", *HOSTS, host3="failed")


@pytest.mark.parametrize("change", ["return", "rejoin"])
def test_a_returning_host(site, change):
    site.set("host1", "evacuated")
    assert list(site.check(change, "host1", host1="failed")["rejected"]) == ["host1"]
    assert site.contacted == {"alpha": 60, "beta": carrier.FLAP}
    assert site.accepts(change, "host1") and list(site.contacted) == ["alpha"]
    for state in ("failed", "unreachable"):
        assert site.accepts(change, "host1", host1="failed", host2=state)
    # A dry run has not set the interface up.
    assert not site.check(change, "host1", host1="failed", check_mode=True)["rejected"]
    assert journal.read().notices and site.contacted["alpha"] == carrier.FLAP


def test_hosts_that_return_together_or_as_a_standby(site):
    site.set("host1", "evacuated")
    site.set("host2", "evacuated")
    assert site.check("return", "host1", "host2", host2="failed") == {"rejected": {}, "first": ["host1"]}
    assert list(site.check("return", "host1", "host2", host1="failed")["rejected"]) == ["host1"]
    assert list(site.check("return", "host1", "host2", host1="failed", host2="failed")["rejected"]) == ["host1", "host2"]
    site.set("host1", "present")
    assert site.accepts("return", "host2", host2="failed") and not site.contacted


def test_networks_that_changed_during_the_evacuation(site):
    site.set("host1", "evacuated")
    site.network("new", "host2", chassis_order=list(HOSTS))
    assert site.accepts("return", "host1", host1="failed", planned={"joins": [], "leaves": ["web"]})
    rejected = site.check("return", "host1", host1="failed", planned={"joins": ["new"], "leaves": ["web"]})["rejected"]
    assert "gateway of new to alpha" in rejected["host1"]


def test_the_prediction_agrees_with_the_module(site):
    for number in range(4):
        site.network(f"spread{number}", *HOSTS)
    site.network("cold", "host2", chassis_standby=["host3", "host1"])
    choose, away, active, moved = random.Random(1), set(), site.fail_over(), 0
    for _step in range(12):
        name, prediction = choose.choice(sorted(away if len(away) == 2 else HOSTS)), Prediction(site.info())
        moves = prediction.returning({name: ()}, {}) if name in away else prediction.leaving([name])
        expected = {**active, **{move.network: move.targets[0] for move in moves}}
        moved += expected != active
        active = site.set(name, "present" if name in away else "evacuated")
        away ^= {name}
        assert active == expected
    assert moved > 6


def test_an_evacuation_warns_about_the_published_ports_of_its_host():
    forwards = [{"listen_address": "198.18.0.11", "host": "host1"}, {"listen_address": "198.18.1.50"}]
    inventory = Inventory({host: {"ovn_system_id": name} for name, host in HOSTS.items()}, ovn_northbound_connection="unix:nb.sock")
    for host in HOSTS.values():
        maintenance.warn_about_host_forwards(Context(inventory.site(host), lambda *_call: {"document": {"network_forwards": forwards}}))
    (notice,) = journal.read().notices
    assert "alpha publishes on 198.18.0.11 " in notice
