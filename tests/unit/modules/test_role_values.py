# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What roles make of an inventory, before any host is asked."""

from __future__ import annotations

import importlib.util
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from jinja2 import UndefinedError

import ansible_collections.overlay.ovn as collection
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import central_faults, central_listeners
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import gateways, undo
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.nics import HostNics

from ...support.planning import Inventory, trusted
from ...support.role_defaults import role_defaults

pytestmark = pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="templates are Ansible's")
PLACE = Path(next(iter(collection.__path__)))
HERE = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}


def play(folder: Path, hosts: dict[str, dict], tasks: list[dict], roles: tuple[str, ...] = (), arguments: tuple[str, ...] = ()) -> str:
    """Tasks on these chassis, with the variables of some roles; what Ansible says."""
    book = [{"hosts": "all", "gather_facts": False, "tasks": tasks,
             "vars_files": [str(file) for role in roles for file in (PLACE / "roles" / role / "vars").rglob("*.yml")]}]
    known = {name: {**HERE, **its} for name, its in hosts.items()}
    defaults = {name: value for role in roles for name, value in role_defaults(role).items()}
    (folder / "play.yml").write_text(json.dumps(book))
    (folder / "hosts.json").write_text(json.dumps({"all": {"vars": defaults, "children": {
        "ovn_chassis": {"hosts": known}, "ovn_central": {"hosts": {next(iter(known)): {}}}}}}))
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(PLACE.parents[2]), "ANSIBLE_NOCOLOR": "1", "HOME": str(folder)}
    command = [sys.executable, "-m", "ansible", "playbook", "-i", str(folder / "hosts.json"), str(folder / "play.yml"), *arguments]
    done = subprocess.run(command, capture_output=True, text=True, check=False, env=environment)
    return done.stdout + done.stderr


def interface(mtu: int, *addresses: str) -> dict:
    return {"mtu": mtu, "ipv4": {"address": addresses[0]}, "ipv6": [{"address": each} for each in addresses[1:]]}


@pytest.mark.parametrize(("encaps", "expected"), [
    (["198.18.0.11", "198.18.2.11"], {"encap_mtu": 1400}),
    (["198.18.2.11", "198.18.0.11"], {"encap_mtu": 1400}),
    (["fd42::11", "198.18.0.11"], {"encap_mtu": 1500, "encap_ip": "fd42::11"}),
    (["198.18.0.11", "198.18.9.9"], {}),
])
def test_networks_fit_the_smallest_of_all_tunnels(encaps, expected):
    facts = {"interfaces": ["eth0", "eth2"], "eth0": interface(1500, "198.18.0.11", "fd42::11"), "eth2": interface(1400, "198.18.2.11")}
    inventory = Inventory({"host1": {"ovn_encap_ip": encaps}})
    inventory.manager.set_host_facts("host1", facts)
    assert Networks(inventory.site()).underlay == expected


def test_a_host_without_facts_does_not_end_the_run_of_all_others():
    """As one that is dead, or left out with --limit."""
    unknown = trusted("{{ ansible_facts['eth1']['ipv4']['address'] }}")
    hosts = {"host1": {"ansible_host": "198.18.0.1"},
             "host2": {**dict.fromkeys(("ovn_encap_ip", "ovn_system_id", "ovn_central_address"), unknown), "ovn_uplink_parents": {"UP": unknown}},
             "host3": {"ovn_encap_ip": [unknown]}}
    membership = {"gateways": [{"network": "net1", "chassis": [{"name": name} for name in hosts]}]}
    hosts["host1"].update(ovn_uplinks=[{"name": "UP"}], ovn_networks=[{"name": "net1", "network": "UP"}])
    site = Inventory(hosts).site()
    site.stored.save_membership(membership)
    assert [(each["system_id"], each["encap_ips"]) for each in site.hosts.identities] == [
        ("host1", ["198.18.0.1"]), ("host2", []), ("host3", [])]
    with pytest.raises(UndefinedError, match=r"ovn_system_id.*host2"):
        gateways.leaving(Networks(site))
    hosts["host2"]["ovn_system_id"] = "host2"
    site = Inventory(hosts).site()
    site.stored.save_membership(membership)
    assert not gateways.leaving(Networks(site))


REFUSED = {
    "--ovn-northd-log=-vconsole:emer -vsyslog:err": "whitespace", '--db-nb-schema="/x"': "quote", "-v": "does not begin with --",
    "--db-nb-addr=198.18.0.12": "198.18.0.11", "--db-sb-port=16642": "6642",
}
TAKEN = ["--db-nb-addr=[198.18.0.11]", "--db-sb-port=6642", "--ovn-northd-log=-vconsole:off"]


def test_options_that_would_take_the_databases_down_are_refused_before_a_restart():
    faults = central_faults([*REFUSED, *TAKEN], "198.18.0.11", tls=True)
    assert [fault in said for said, fault in zip(faults, REFUSED.values(), strict=True)] == [True] * len(REFUSED)


def test_nobody_waits_for_a_listener_that_rows_make():
    options = ["--db-nb-create-insecure-remote=no"]
    assert not central_faults(options, "198.18.0.11") and [each["name"] for each in central_listeners(options)] == ["southbound"]


@pytest.mark.integration
def test_one_mistake_of_fifty_networks_is_one_line(tmp_path):
    networks = [{"name": f"n{number}", "network": "WRONG"} for number in range(50)]
    instances = [{"name": "c1", "host": "nowhere", "nics": [{"network": "none1"}]}]
    role = {"ansible.builtin.import_role": {"name": "overlay.ovn.preflight"}}
    said = " ".join(play(tmp_path, {"host1": {"ovn_networks": networks, "ovn_instances": instances}}, [role]).split())
    assert "ovn_networks: uplink WRONG, used by n0, n1, n2, n3, n4 and 45 more" in said and "n7" not in said
    assert "c1 on nowhere" in said, "all faults at once"
    assert "c1 eth0 in none1" in said


def test_hosts_outside_of_the_gateways_group_leave():
    membership = {"gateways": [
        {"network": "net1", "chassis": [{"name": "host1"}, {"name": "node2"}]}, {"network": None, "chassis": [{"name": "host3"}]},
    ]}
    inventory = Inventory({"host1": {}, "host2": {"ovn_system_id": "node2"}, "host3": {}})
    inventory.site().stored.save_membership(membership)
    assert not gateways.leaving(Networks(inventory.site())), "without the group, all chassis are gateways"
    inventory.variables["ovn_gateways_group"] = "ovn_central"
    assert gateways.leaving(Networks(inventory.site())) == [{"name": "node2"}], "host3 is a gateway of an unmanaged router"


@pytest.mark.parametrize(("arguments", "before", "coming"), [(("--check",), {}, True), (("--check",), {"fail_mode": "secure"}, False), ((), {}, False)])
def test_a_check_run_foresees_the_bridge_of_a_host_that_joins(arguments, before, coming):
    registered = {"diff": [{"after_header": "chassis", "before": {}}, {"after_header": "Bridge br-int", "before": before}]}
    inventory = Inventory({"host1": {"__chassis_registered": registered}})
    inventory.play["ansible_check_mode"] = bool(arguments)
    assert HostNics(inventory.site()).attaches is not coming


@pytest.mark.parametrize(("asked", "keeper"), [("last", "host2"), ("2026-01-01T00", "host1"), (None, "host2"), ("never", "host1")])
def test_a_change_is_taken_back_where_it_is_kept(asked, keeper):
    """Of several central hosts the first one may have been down, or left out by --limit."""
    hosts = {host: {"__network_kept": {"files": [{"path": f"/backups/2026-01-0{day}T00.json"}]}} for host, day in (("host1", 1), ("host2", 2))}
    for host in hosts.values():
        host.update({"ovn_undo": asked} if asked else {})
    assert undo.select_history(Context(Inventory(hosts).site(), None))["host"] == keeper
