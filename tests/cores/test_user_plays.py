# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles in plays that users write, with real databases and simulated hosts."""

import json
import re
import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ..support.cloud import DOWN, Cloud, instance

pytestmark = [pytest.mark.once, pytest.mark.integration]
PLAY = {"hosts": "ovn_chassis", "gather_facts": False}
AGENT = {"name": "agent-{{ inventory_hostname }}", "host": "{{ inventory_hostname }}", "nics": [{"network": "net0", "netns": "agent"}]}
NICS = {"role": "overlay.ovn.instance_nic", "ovn_instances": [AGENT]}
SHOW = {"debug": {"msg": "{% for name, nics in ovn_attached_nics.items() %}NIC {{ name }} {{ nics.eth0.ipv4_address }};{% endfor %}"}}


@pytest.fixture(name="cloud")
def _cloud(short_path, schema_root):
    cloud = Cloud(short_path, schema_root, hosts=2, instances=0, networks=1)
    cloud.register_chassis()
    yield cloud
    cloud.stop()


def attached(run, state="present"):
    assert run.status == 0, run.text
    nics = [(each["host"], nic) for each in run.modules for nic in each["args"].get("nics", ())]
    names = {(host, nic["iface_id"]) for host, nic in nics if nic.get("state", "present") == state}
    return sorted((host, port.removeprefix("overlay-net0-instance-").removesuffix("-eth0")) for host, port in names)


@pytest.mark.parametrize(
    ("serial", "options"), [(2, []), pytest.param(1, [], marks=pytest.mark.long), pytest.param(2, ["--check"], marks=pytest.mark.long)]
)
def test_each_host_gets_its_own_instance(cloud, serial, options):
    run = cloud.play([{**PLAY, "serial": serial, "roles": ["overlay.ovn.network", NICS], "tasks": [SHOW]}], *options)
    assert attached(run) == [("h0", "agent-h0"), ("h1", "agent-h1")]
    assert sorted(re.findall(r"NIC (\S+) ([\d.]+);", run.text)) == [("agent-h0", "10.10.0.2"), ("agent-h1", "10.10.0.3")], run.text


@pytest.mark.long
def test_an_application_role_can_use_conditions_loops_and_tags(cloud):
    role = {"name": NICS["role"]}
    tasks = [
        {"import_role": role, "vars": {"ovn_instances": [{**AGENT, "name": "db"}]}, "when": "inventory_hostname == 'h1'"},
        {"include_role": role, "vars": {"ovn_instances": [{**AGENT, "name": "{{ item }}"}]}, "loop": ["web-{{ inventory_hostname }}"]},
        {"include_role": {**role, "tasks_from": "detach"}, "vars": {"ovn_instances": [AGENT]}},
    ]
    (cloud.folder / "roles/app/tasks").mkdir(parents=True)
    (cloud.folder / "roles/app/tasks/main.yml").write_text(json.dumps(tasks))
    run = cloud.play([{**PLAY, "roles": [{"role": name, "tags": ["app"]} for name in ("overlay.ovn.network", "app")]}], "--tags", "app")
    assert attached(run) == [("h0", "web-h0"), ("h1", "db"), ("h1", "web-h1")]
    assert attached(run, "absent") == [("h0", "agent-h0"), ("h1", "agent-h1")]


@pytest.mark.long
def test_a_conflict_stops_all_hosts(cloud):
    run = cloud.play([{**PLAY, "roles": [{**NICS, "ovn_instances": [{**AGENT, "name": "agent"}]}]}])
    assert (run.status, run.text.count("fatal:"), run.on("nics")) == (2, 1, []) and "agent (h0, h1)" in run.text, run.text


def membership(cloud, state):
    options = {"nb_connection": [cloud.northbound.endpoint], "sb_connection": [cloud.northd.southbound.endpoint]}
    # No ovn-controller runs, so the chassis never respond.
    options["wait_timeout"] = 1
    return {**PLAY, "hosts": "central", "tasks": [{"overlay.ovn.chassis_membership": {"name": "h0", "state": state, **options}}]}


def test_a_role_rejects_a_plan_id_before_any_change(cloud):
    run = cloud.play([{**PLAY, "roles": ["overlay.ovn.network"]}], "-e", "ovn_plan_id=plan-000000000000")
    assert run.status == 2 and run.text.count('"path": "ovn_plan_id"') == 2, run.text
    assert run.tasks[-1]["task"].endswith("no effect in this play"), run.text


def test_the_roles_report_what_they_do_not_apply(cloud):
    cloud.variables.update(
        ovn_ipsec=True,
        ovn_forwards=[],
        ovn_instances=[instance(0, 2, 1), instance(1, 2, 1), {**instance(2, 2, 1), "host": "h02"}],
        ovn_expectations=[{"from": "c0", "to": "c1", "protocol": "tcp", "port": 22}],
    )
    roles = [f"overlay.ovn.{name}" for name in ("chassis", "uplink", "network", "instance_nic")]
    run = cloud.play([membership(cloud, "evacuated"), {**PLAY, "roles": roles, "tasks": [SHOW]}])
    assert (attached(run), run.on("chassis"), run.on("uplink")) == ([("h1", "c1")], ["h1"], ["h1"])
    text = " ".join(run.text.split())
    expected = ("ovn_network_forwards?", "c2 on h02", "Expectation not met", "evacuated host h0")
    assert [each for each in expected if each not in text] == [] and text.count("NOT ENCRYPTED") == 2, run.text


@pytest.mark.parametrize(
    ("registered", "reachable", "configured"),
    [
        pytest.param(True, True, True, id="running", marks=pytest.mark.long),
        pytest.param(False, True, False, id="services-stopped", marks=pytest.mark.long),
        pytest.param(False, False, False, id="powered-off", marks=pytest.mark.long),
        pytest.param(True, False, False, id="crashed"),
    ],
)
def test_a_play_for_an_evacuated_host_attaches_nics_only_if_it_runs(cloud, monkeypatch, registered, reachable, configured):
    assert cloud.play([membership(cloud, "evacuated")]).status == 0
    if not registered:
        subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", "chassis-del", "h0"], check=True)
    inventory = cloud.inventory()
    inventory["all"]["children"]["ovn_chassis"]["hosts"]["h0"].update({} if reachable else DOWN)
    monkeypatch.setattr(cloud, "inventory", lambda: inventory)
    run = cloud.play([{**PLAY, "hosts": "central", "roles": ["overlay.ovn.network"]}, {**PLAY, "roles": [NICS]}], "--limit", "central,h0")
    assert attached(run) == ([("h0", "agent-h0")] if configured else [])


@pytest.mark.long
@pytest.mark.parametrize("role", ["containers", "external_ports", "published_ports"])
def test_the_optional_roles_skip_a_crashed_evacuated_host(cloud, monkeypatch, role):
    assert cloud.play([membership(cloud, "evacuated")]).status == 0
    inventory = cloud.inventory()
    inventory["all"]["children"]["ovn_chassis"]["hosts"]["h0"].update(DOWN)
    monkeypatch.setattr(cloud, "inventory", lambda: inventory)
    run = cloud.play([{**PLAY, "hosts": "h0", "roles": [f"overlay.ovn.{role}"]}])
    assert run.status == 0 and "evacuated host h0" in run.text, run.text


@pytest.mark.long
@pytest.mark.parametrize("evacuates", [False, True])
def test_a_maintenance_play_configures_its_host(cloud, evacuates):
    leave, join = ({"include_role": {"name": "overlay.ovn.network", "tasks_from": name}} for name in ("evacuate", "return_to_service"))
    play = {**PLAY, "roles": ["overlay.ovn.chassis", "overlay.ovn.uplink"]}
    plays = [{**play, "pre_tasks": [leave]}] if evacuates else [membership(cloud, "evacuated"), {**play, "tasks": [join]}]
    run = cloud.play(plays, "--limit", "central,h0", "-e", json.dumps({"ovn_networks": []}))
    assert (run.status, run.on("chassis"), run.on("uplink")) == (0, ["h0"], ["h0"]), run.text


def test_an_unrelated_include_does_not_start_an_evacuated_host(cloud):
    (cloud.folder / "Debian.yml").write_text("- ping:")
    unrelated = {**PLAY, "hosts": "central", "vars": {"family": "Debian"}, "tasks": [{"include_tasks": "{{ family }}.yml"}]}
    assert cloud.play([membership(cloud, "evacuated")]).status == 0
    run = cloud.play([{**PLAY, "roles": ["overlay.ovn.chassis"]}, unrelated])
    assert (run.status, run.on("ping"), run.on("chassis")) == (0, ["central"], ["h1"]), run.text
    assert "h0" not in run.on("_host_config")


def gateways(cloud):
    """Return the gateways of the only network, with the active one first."""
    rows = cloud.northbound.session().read([op.select("HA_Chassis", [], ["chassis_name", "priority"])])[0]
    return [row["chassis_name"] for row in sorted(rows, key=lambda row: -row["priority"])]


@pytest.mark.long
@pytest.mark.parametrize(
    ("ending", "configured"),
    [("entry point", ["h1"]), ("module", ["h1"]), ("own play", ["h0", "h1"]), ("playbook", ["h0", "h1"])],
)
def test_a_play_for_all_hosts_skips_a_host_that_returns_later(cloud, ending, configured):
    roles = {**PLAY, "roles": ["overlay.ovn.chassis", "overlay.ovn.uplink"]}
    join = [{"include_role": {"name": "overlay.ovn.network", "tasks_from": "return_to_service"}}]
    endings = {
        "entry point": {**PLAY, "hosts": "h0", "tasks": join},
        "module": membership(cloud, "present"),
        "own play": {**roles, "hosts": "h0", "tasks": join},
        "playbook": {"import_playbook": "overlay.ovn.return_to_service"},
    }
    assert cloud.play("site.yml", "--tags=uplinks,networks").status == 0
    ranking = gateways(cloud)
    # The return waits until ovn-controller has claimed the gateway port.
    claim = ["lsp-bind", "cr-overlay-net0-lr-lrp-ext", ranking[0]]
    subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", *claim], check=True)
    assert cloud.play([membership(cloud, "evacuated")]).status == 0 and gateways(cloud) == ["h1"]
    # Simulated hosts have no tunnels.
    run = cloud.play([roles, endings[ending]], "-e", "ovn_hosts=h0 ovn_gateway_tunnel_test=false ovn_wait_timeout=5")
    assert (run.status, run.on("chassis"), run.on("uplink")) == (0, configured, configured), run.text
    assert gateways(cloud) == ranking and "evacuated host h0" in " ".join(run.text.split()), run.text


@pytest.mark.parametrize(
    ("job", "variable"),
    [
        ("return_to_service", "ovn_network_load_balancers"),
        pytest.param("host_firewall", "ovn_network_load_balancers", marks=pytest.mark.long),
        pytest.param("host_firewall", "ovn_network_forwards", marks=pytest.mark.long),
    ],
)
def test_a_job_warns_about_a_list_that_it_cannot_evaluate_and_does_not_apply(cloud, job, variable):
    assert cloud.play([membership(cloud, "evacuated")]).status == 0
    cloud.variables.update({variable: "{{ lists[colour] }}", "lists": {"blue": []}})
    if job == "host_firewall":
        run = cloud.play([{**PLAY, "roles": [{"role": "overlay.ovn.host_firewall", "ovn_host_firewall": True}]}])
    else:
        run = cloud.play("return_to_service.yml", "-e", "ovn_hosts=h0")
    unwrapped = " ".join(run.text.split())  # older versions of ansible-core wrap warnings
    assert run.status == 0 and re.search(rf"\[WARNING\]: [^\[]*{variable} cannot be evaluated", unwrapped), run.text[-5000:]
