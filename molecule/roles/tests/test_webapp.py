# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The application role of the roles guide. The tests run in order.

The short form continues on the site of test_roles.py. The long form starts from nothing, with three central hosts.
"""

import re
from collections import Counter
from pathlib import Path

import pytest
import yaml
from clients import CHECKS, LINES, constant_load, keepalive_client
from lab import PROJECT, comes_true, host, rows
from project import APPLICATION, INVENTORY, IS_LONG, UPDATE, play

LONG = pytest.mark.skipif(not IS_LONG, reason="part of make test-long")
HYPERVISORS = ("host1", "host2")
ADDRESSES = ("198.18.1.50", "198.18.1.53")
SITE, SHOP = yaml.safe_load(APPLICATION)
DATABASES = {"nb": "OVN_Northbound", "sb": "OVN_Southbound"}
STAGE = {"name": "stage", "network": "UPLINK", "ipv4_address": "10.10.2.1/24", "ipv4_nat": True, "ipv6_address": "none"}


def curl(address, port=80):
    return host("outside").run(f"curl -sm 5 http://{address}:{port}").stdout.strip()


def serve(application):
    for name in HYPERVISORS:
        host(name).check_output(f"mkdir -p /srv/{application} && echo {name} > /srv/{application}/index.html")
        for port in (80, 81):
            unit = application if port == 80 else f"{application}-{port}"
            host(name).check_output(
                f"systemd-run --unit={unit} ip netns exec {application} busybox httpd -f -p {port} -h /srv/{application}"
            )


def assert_both_instances_answer(address="198.18.1.50"):
    seen = set()
    assert comes_true(lambda: seen.add(curl(address)) or seen.issuperset(HYPERVISORS), 90), seen


def webapp(name, network, address):
    return {**SHOP, "roles": [{"role": "webapp", "webapp_name": name, "webapp_network": network, "webapp_address": address}]}


def connect(name, **nic):
    instances = [{"name": name, "host": "{{ inventory_hostname }}", "nics": [{"netns": "job", "configure_netns": True, **nic}]}]
    return {"ansible.builtin.include_role": {"name": "overlay.ovn.instance_nic"}, "vars": {"ovn_instances": instances}}


def dry_run(*plays, rc=0):
    """Run the playbook in check mode with a new network and a new ACL in the inventory."""
    inventory = yaml.safe_load(INVENTORY)
    inventory["all"]["vars"]["ovn_networks"].append(STAGE)
    inventory["all"]["vars"]["ovn_network_acls"] = [{"name": "jobs", "egress": [{"action": "allow"}]}]
    return play(yaml.safe_dump([SITE, *plays]), "--check", inventory=yaml.safe_dump(inventory), rc=rc)


def stored_rows():
    tables = ("Logical_Switch", "Logical_Switch_Port", "Port_Group", "ACL", "Load_Balancer")
    return {table: sorted(row["_uuid"] for row in rows("ovn-nbctl", table, "_uuid")) for table in tables}


def central(module, **options):
    return {"hosts": "host1", "tasks": [{f"overlay.ovn.{module}": {"network": "net1", **options}}]}


def with_pool(state="present"):
    """Return the inventory with a client, and a second load balancer for the shop. Nothing is attached to the port of its third member."""
    inventory = yaml.safe_load(INVENTORY)
    pools = [{"name": "web", "target_port": 80, "instances": ["shop-host1", "shop-host2", "idle"]}]
    ports = [{"protocol": "tcp", "listen_port": 80, "target_pool": "web"}]
    nics = [{"network": "net1", "netns": "client", "configure_netns": True}]
    inventory["all"]["vars"].update(
        ovn_network_load_balancers=[{"network": "net1", "listen_address": "198.18.1.53", "pools": pools, "ports": ports, "state": state}],
        ovn_instances=[{"name": "client", "host": "host2", "nics": nics, "state": state}],
    )
    return yaml.safe_dump(inventory)


def test_one_run_publishes_the_application():
    run = play(APPLICATION)
    assert "ovn_instances" not in "".join(re.findall(r"\[WARNING\]: .*", run.text))
    serve("shop")
    assert_both_instances_answer()
    address = host("host2").check_output("ip -n shop -brief -4 address show eth0").split()[2].partition("/")[0]
    host("host2").check_output(f"ip netns exec shop nc -zw5 {address} 81")
    # The ACL has no egress rules.
    assert host("host1").run(f"ip netns exec shop nc -zw5 {address} 81").rc


@LONG
def test_the_second_run_changes_nothing():
    assert not any(play(APPLICATION).changed.values())


def test_a_dry_run_accepts_new_applications():
    job = {"hosts": "host2", "tasks": [connect("job", network="stage", security_acls=["jobs"])]}
    others = [webapp("wiki", "net1", "198.18.1.52")] if IS_LONG else []
    before = stored_rows()
    run = dry_run(job, webapp("blog", "stage", "198.18.1.51"), *others)
    assert all(f"overlay-stage-instance-{name}-eth0" in run.text for name in ("job", "blog-host1", "blog-host2"))
    assert stored_rows() == before


@LONG
@pytest.mark.parametrize("nic", [{"network": "stgae"}, {"network": "stage", "security_acls": ["josb"]}], ids=["network", "acl"])
def test_a_dry_run_fails_for_a_misspelt_name(nic):
    run = dry_run({"hosts": "host2", "tasks": [connect("job", **nic)]}, rc=2)
    assert re.search(r"fatal: .*there is no (network stgae|ACL named 'josb')", run.text), run.text[-4000:]


@LONG
def test_pruning_and_drift_accept_the_resources():
    before = stored_rows()
    assert not any(play(yaml.safe_dump([SITE]), "-e", "ovn_prune=true").changed.values())
    play("- import_playbook: overlay.ovn.drift")
    assert stored_rows() == before
    assert_both_instances_answer()


@LONG
def test_site_takes_a_member_that_never_started_out_of_service():
    play(yaml.safe_dump([central("network_nic", instance="idle"), SITE]), inventory=with_pool())
    assert {curl("198.18.1.53") for _request in range(20)} == set(HYPERVISORS)
    # As an earlier release left it.
    (idle,) = (row for row in rows("ovn-sbctl", "Service_Monitor", "_uuid", "logical_port") if "idle" in row["logical_port"])
    host("host1").check_output(f"ovn-sbctl --no-leader-only clear Service_Monitor {idle['_uuid']} status")
    for options in (["--check"], []):
        assert "on an unbound port out of service" in " ".join(play(yaml.safe_dump([SITE]), *options, inventory=with_pool()).text.split())
    assert {curl("198.18.1.53") for _request in range(20)} == set(HYPERVISORS)


@LONG
def test_a_rolling_update_loses_no_request():
    server = Path(__file__).with_name("keepalive_server.py").read_text(encoding="utf-8")
    for name in HYPERVISORS:
        host(name).check_output("printf %%s %s > /srv/server.py; systemctl stop shop; systemctl reset-failed", server)
        host(name).check_output(f"systemd-run --unit=shop --working-directory=/srv/shop ip netns exec shop python3 /srv/server.py {LINES}")
    for address in ADDRESSES:
        assert_both_instances_answer(address)
    clients = {"outside": "", "host2": "ip netns exec client"}
    with constant_load(clients, ADDRESSES) as results, keepalive_client("outside", ADDRESSES[0]) as answers:
        run = play(UPDATE, inventory=with_pool())
    print(results, Counter(answers))
    assert [run.changed[name] for name in HYPERVISORS] == [3, 3]
    assert set(results) == {(name, kind, "0") for name in clients for kind in CHECKS}, results
    # The connection outlasted the deadline, and only the restart moved it.
    assert '"attempts": 12' in run.text and {server for server, _connects in answers} == set(HYPERVISORS), answers
    assert_both_instances_answer()


@LONG
def test_a_dry_run_of_the_rolling_update_passes():
    before = stored_rows()
    play(UPDATE, "--check")
    assert stored_rows() == before
    assert_both_instances_answer()


@LONG
def test_a_rolling_update_stops_at_a_member_that_answers_with_errors():
    host("host2").check_output("touch /srv/shop/broken")
    assert "shop-host2 stays drained" in play(UPDATE, rc=2).text
    assert {curl(ADDRESSES[0]) for _request in range(20)} == {"host1"}
    host("host2").check_output("rm /srv/shop/broken")
    assert "drained: shop-host2" in play(UPDATE, rc=2).text
    play(UPDATE, "--limit", "host2")
    assert_both_instances_answer()


@LONG
def test_a_drain_survives_site_and_the_role():
    inventory = with_pool()
    play(yaml.safe_dump([central("network_backend", instance="shop-host1", state="drained")]), inventory=inventory)
    host("host1").check_output("systemctl kill --signal=STOP shop")
    assert not any(play(APPLICATION, inventory=inventory).changed.values())
    assert {curl(address) for address in ("198.18.1.50", "198.18.1.53") for _request in range(10)} == {"host2"}
    play("- import_playbook: overlay.ovn.drift", inventory=inventory)
    play(yaml.safe_dump([central("network_nic", instance="idle", state="absent")]))
    assert "shop-host1 in network net1" in play("- import_playbook: overlay.ovn.status", inventory=inventory).text
    host("host1").check_output("systemctl kill --signal=CONT shop")
    play(yaml.safe_dump([central("network_backend", instance="shop-host1", state="active"), SITE]), inventory=with_pool("absent"))
    assert_both_instances_answer()


@LONG
def test_modules_work_on_a_follower():
    for short, name in DATABASES.items():
        control = f"ovn-appctl -t /run/ovn/ovn{short}_db.ctl"
        step_down = f"{control} cluster/failure-test transfer-leadership; sleep 3"
        follows = f"{control} cluster/status {name} | grep -q 'Role: follower'"
        assert comes_true(lambda follows=follows, step_down=step_down: host("host1").run(f"{follows} || {{ {step_down}; false; }}").rc == 0)
    readme = re.findall(r"```yaml\n(- hosts.*?)```", (PROJECT / "README.md").read_text(encoding="utf-8"), re.DOTALL)[1]
    southbound = {
        "hosts": "ovn_central",
        "tasks": [{"overlay.ovn.sb_connection": {"target": "ptcp:670{{ inventory_hostname[-1] }}:127.0.0.1"}}],
    }
    play(yaml.safe_dump([webapp("wiki", "net1", "198.18.1.52"), *yaml.safe_load(readme), southbound]))
    assert "lab" in [row["name"] for row in rows("ovn-nbctl", "Logical_Switch", "name")]
    assert sum(row["target"].startswith("ptcp:670") for row in rows("ovn-sbctl", "Connection", "target")) == 3
    serve("wiki")
    assert_both_instances_answer("198.18.1.52")


@LONG
def test_state_absent_removes_only_that_application():
    for is_first in (True, False):
        assert any(play(yaml.safe_dump([SHOP]), "-e", "webapp_state=absent").changed.values()) == is_first
    database = host("host1").check_output("ovsdb-client --no-leader-only dump unix:/run/ovn/ovnnb_db.sock OVN_Northbound")
    assert "shop" not in database and "198.18.1.50" not in database
    assert not any("shop" in host(name).check_output("ovs-vsctl list Interface") for name in HYPERVISORS)
    assert not curl("198.18.1.50")
    assert_both_instances_answer("198.18.1.52")
