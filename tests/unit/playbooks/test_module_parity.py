# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""On a deployed site, one module task for each resource writes the same rows as the site playbook."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import NOT_OF_NETWORK
from ansible_collections.overlay.ovn.plugins.module_utils.model import marks
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.kinds import KINDS

from ...support.cloud import PLACE, UPLINK
from ...support.effects import inputs
from ...support.effects.differences import changed_lines
from ...support.effects.observations import describe_rows, read_rows
from ...support.effects.site import Deployment, Site

pytestmark = [pytest.mark.integration, pytest.mark.once]
LAYOUT_MARKS = (marks.STANDBY_MARK, marks.WITNESSES_MARK, marks.LAST_MARK)
# Modules have no containers, so the options that follow from those must be given.
CONTAINER_OPTIONS = ("dns_ipv4_mapped",)


def layout(chassis, gateways, **variables):
    """Return a site whose only central host is a gateway. Another one has the first address of the range for routers."""
    hosts = {f"h{number}": {"ansible_host": f"198.18.0.{number + 1}"} for number in range(chassis)}
    hosts["h1"]["ansible_host"] = "198.18.1.100"
    networks = [{"name": f"net{number}", "network": "UPLINK"} for number in range(4)]
    networks += [
        {"name": "ordered", "network": "UPLINK", "chassis_order": ["h1"]},
        {"name": "own", "network": "UPLINK", "chassis": ["h0", "h1"]},
        {"name": "unserved", "network": "UPLINK", "chassis": []},
    ]
    if "ovn_max_gateways" in variables:
        networks.append({"name": "without", "network": "UPLINK", "chassis_absent": ["h0"]})
    groups = {"ovn_central": {"h0": {}}, "ovn_chassis": hosts, "ovn_gateways": {name: {} for name in list(hosts)[:gateways]}}
    variables = {"ovn_uplinks": [UPLINK], "ovn_networks": networks, **variables}
    return {"all": {"children": {name: {"hosts": members} for name, members in groups.items()}, "vars": variables}}


SITES = [
    pytest.param(lambda: inputs.inventory("defaults"), id="features"),
    pytest.param(lambda: layout(5, 2), id="witnesses", marks=pytest.mark.long),
    pytest.param(lambda: inputs.inventory("explicit"), id="options", marks=pytest.mark.long),
    pytest.param(lambda: inputs.inventory("provider"), id="provider", marks=pytest.mark.long),
    pytest.param(lambda: layout(2, 2), id="cold standby", marks=pytest.mark.long),
    pytest.param(lambda: layout(3, 3), id="three gateways", marks=pytest.mark.long),
    pytest.param(lambda: layout(5, 4, ovn_max_gateways=2), id="limit", marks=pytest.mark.long),
    pytest.param(lambda: layout(3, 2, ovn_gateway_witness=False), id="no witness", marks=pytest.mark.long),
]


def observe(site):
    """Return the rows, with the external_ids that the descriptions omit and that decide a failover."""
    subprocess.run(["ovn-nbctl", f"--db={site.northbound.endpoint}", "--wait=sb", "--timeout=120", "sync"], check=True)
    rows = {uuid: each for uuid, each in read_rows(site.northbound).items() if each[0] != "NB_Global"}
    for _table, row in rows.values():
        row["layout"] = {key: value for key, value in row.get("external_ids", {}).items() if key in LAYOUT_MARKS}
    return describe_rows(rows, rows)


def tasks(inventory, stored):
    """Yield the module and the options of each resource of an inventory, in the order in which the playbook allocates addresses."""
    variables, chassis = inventory["all"]["vars"], inventory["all"]["children"]["ovn_chassis"]["hosts"]
    system_ids = {host: own.get("ovn_system_id", host) for host, own in chassis.items()}

    def listed(kind):
        present = [each for each in variables.get(f"ovn_{kind}", ()) if each.get("state") != "absent"]
        present = [without_history(kind, each) for each in present]
        return sorted(present, key=lambda each: each["name"]) if kind == "networks" else present

    def without_history(kind, options):
        base = as_stored(kind, (options["name"],), "base_name") if "renamed_from" in options else {}
        return {**{key: value for key, value in options.items() if key not in ("origin", "renamed_from")}, **base}

    def as_stored(kind, identity, *options):
        found = next(each for each in stored[kind] if KINDS[kind].identity(each) == identity)
        return {option: found[option] for option in options if option in found}

    yield from (("network_address_set", each) for each in listed("network_address_sets"))
    yield "networks", {"network_acls": listed("network_acls")}
    yield from (("network", {**as_stored("networks", (each["name"],), *CONTAINER_OPTIONS), **each}) for each in listed("networks"))
    yield from (("network_peer", each) for each in listed("network_peers"))
    yield "networks", {"network_nics": [each for each in stored["network_nics"] if each["name"].startswith("pool")]}
    external = {nic.get(f"ipv{version}_address_external") for nic in stored["network_nics"] for version in (4, 6)}
    yield from (("network_forward", each) for each in listed("network_forwards") if each["listen_address"] in external)
    for instance in listed("instances"):
        for nic in (each for each in instance["nics"] if each.get("state") != "absent"):
            identity = nic["network"], instance["name"], nic.get("name", "eth0")
            options = as_stored("network_nics", identity, "instance", "instance_id", "requested_chassis", "migrate_to", "other_nics")
            yield "network_nic", {**options, **{key: value for key, value in nic.items() if key not in NOT_OF_NETWORK}}
    for kind in ("network_forwards", "network_load_balancers"):
        for each in listed(kind):
            yield kind.removesuffix("s"), {**each, **({"host": system_ids[each["host"]]} if "host" in each else {})}


@pytest.mark.parametrize("make_inventory", SITES)
def test_modules_write_the_rows_of_the_playbook(short_path, run_action, complete_input, make_inventory, request):
    inventory = make_inventory()
    site = Site(short_path, PLACE, Deployment(inventory), inputs.Case("deploy"))
    request.addfinalizer(site.stop)
    site.register_chassis()
    outcome = site.run()
    assert outcome.status == 0, outcome.output[-5000:]
    of_playbook = observe(site)

    def run(module, options):
        result = run_action(module, **options, nb_connection=[site.northbound.endpoint])
        assert not result.get("failed"), (module, options, result["msg"])
        return result

    stored = run("networks_info", {})["document"]
    origin = inventory["all"]["vars"].get("ovn_origin", "inventory")
    run("networks", {**stored, "uplinks": [], "state": "absent", "force": True, "origin": origin})
    assert not any(label.startswith("row HA_Chassis") for label in observe(site))
    for module, options in tasks(inventory, stored):
        run(module, options)
    assert not list(changed_lines(of_playbook, observe(site)))
