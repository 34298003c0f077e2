# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's playbook, job and alerts for the blackbox exporter, in a Prometheus server of their own."""

from __future__ import annotations

import json
import re
import time
from contextlib import ExitStack
from pathlib import Path

import yaml
from guides import GUIDES, blocks
from lab import Instance, comes_true, host, playbook, underlay

INVENTORY = Path(__file__).parents[1] / "inventory"
SERVER = "127.0.0.1:9091"
FORWARD, BALANCER = "198.18.1.50", "198.18.1.52"
BACKENDS = [Instance(f"c{number}", f"host{number}", "net1", f"c{number}") for number in (1, 2)]


def play(name: str, *options: str) -> dict[str, int]:
    run = playbook(name, "--inventory", str(INVENTORY), *options)
    assert run.rc == 0, run.text[-6000:]
    return run.changed


def apply_services(state: str) -> None:
    forward = {"listen_address": FORWARD, "ports": [{"protocol": "tcp", "listen_port": "8080", "target_instance": "c1"}]}
    balancer = {
        "listen_address": BALANCER,
        "backends": [{"name": each.name, "target_address": each.address("inet"), "target_port": "8080"} for each in BACKENDS],
        "ports": [{"protocol": "tcp", "listen_port": "80", "target_backend": [each.name for each in BACKENDS]}],
    }
    lists = {"ovn_network_forwards": forward, "ovn_network_load_balancers": balancer}
    variables = {name: [{"network": "net1", "state": state, **each}] for name, each in lists.items()}
    play("site.yml", "--tags", "networks", "-e", json.dumps(variables))


def instances(expression: str) -> set[str]:
    found = host("outside").run("promtool query instant -o json %s %s", f"http://{SERVER}", expression)
    return {each["metric"]["instance"] for each in json.loads(found.stdout)} if found.rc == 0 else set()


def start(stack: ExitStack, name: str, unit: str, command: str) -> None:
    host(name).check_output(f"systemd-run --collect --unit={unit} {command}")
    stack.callback(host(name).run, f"systemctl stop {unit}")


def test_a_dead_backend_raises_the_alert(tmp_path: Path) -> None:
    section = (GUIDES / "guide_health.rst").read_text().partition("\nWatch services from outside\n")[2]
    # The blocks are nested in numbered steps.
    targets, config, rules = blocks(re.sub(r"(?m)^   ", "", section), "yaml")
    (tmp_path / "targets.yml").write_text(targets)
    monitor = {"ansible_host": underlay("outside")}
    (tmp_path / "monitor.yml").write_text(yaml.safe_dump({"lab": {"hosts": {"monitor": monitor}}}))
    outside, endpoints = host("outside"), {f"{FORWARD}:8080", f"{BALANCER}:80"}
    assert comes_true(lambda: all(each.addresses() for each in BACKENDS), 90)
    with ExitStack() as stack:
        apply_services("present")
        stack.callback(apply_services, "absent")
        for each in BACKENDS:
            start(stack, each.host, "backend", f"ip netns exec {each.netns} python3 -m http.server 8080 --directory /var/empty")
        for endpoint in endpoints:
            assert comes_true(lambda url=endpoint: all(outside.run(f"curl -s -m 3 http://{url}/").rc == 0 for _attempt in range(10)), 60)
        for changes in (1, 0):
            assert sum(play(str(tmp_path / "targets.yml"), "--inventory", str(tmp_path / "monitor.yml")).values()) == changes
        stack.callback(outside.run, "rm -rf /etc/prometheus/ovn-services.* /tmp/services")
        for name, text in (("ovn-services.yml", config), ("ovn-services.rules.yml", rules)):
            outside.check_output("printf %%s %s > %s", text, f"/etc/prometheus/{name}")
        outside.check_output("systemctl start prometheus-blackbox-exporter")
        options = f"--config.file=/etc/prometheus/ovn-services.yml --storage.tsdb.path=/tmp/services --web.listen-address={SERVER}"
        start(stack, "outside", "services", f"prometheus {options}")

        assert comes_true(lambda: instances("sum_over_time(probe_success[5m]) >= 3") == endpoints, 120)
        assert not instances("ALERTS")

        host("host2").check_output("systemctl stop backend")
        # Rules are evaluated once a minute, and about every second connection still succeeds.
        firing = 'ALERTS{alertname="OVNServiceFailing",alertstate="firing"}'
        assert comes_true(lambda: time.sleep(5) or instances(firing), 480) == {f"{BALANCER}:80"}
        assert instances("ALERTS") == {f"{BALANCER}:80"}
