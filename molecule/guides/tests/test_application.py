# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The three-tier guide works as printed on the demo. The test reuses the hosts that the tutorial's teardown has left."""

from __future__ import annotations

import re
import subprocess

import pytest
from guides import GUIDES, blocks, commands
from lab import PROJECT, STATE, Instance, comes_true, host

STEPS = re.split(r"^\d+\. .*\n-+$", (GUIDES / "guide_application.rst").read_text(), flags=re.MULTILINE)
SITE = "$ ansible-playbook -i inventory.yml overlay.ovn.site"
HOSTS = {"web1": "host1", "web2": "host2", "app1": "host2", "db1": "host3"}
PORTS = {"web": 8080, "app": 8080, "db": 5432}
INSTANCES = {
    f"{env}-{name}": Instance(f"{env}-{name}", on, f"{env}-{name[:-1]}", f"{env}-{name}")
    for env in ("prod", "staging")
    for name, on in HOSTS.items()
}
ALLOWED = {
    (f"{env}-{source}", f"{env}-{target}")
    for env in ("prod", "staging")
    for source, target in (("web1", "app1"), ("web2", "app1"), ("app1", "db1"))
}


def run(command: str) -> str:
    """Run a command of the guide, on a host or in a new shell in the demo's directory."""
    prompt, _space, line = command.partition(" ")
    if prompt != "$":
        return host(prompt.removesuffix("#")).check_output(line)
    done = subprocess.run(
        ["bash", "-ec", f". ./activate\n{line}"],
        cwd=STATE,
        env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout[-5000:]
    return done.stdout


def follow(step: str) -> str:
    """Run the commands of a step, and compare their output with the guide's."""
    output = "\n".join(map(run, commands(step)))
    print(output)
    assert "WARNING" not in output
    for line in "\n".join(blocks(step, "text")).splitlines():
        assert line in output
    return output


def fetch(source: Instance, url: str) -> str:
    return source.run(f"curl -s -m 2 {url}").stdout.strip()


def test_the_demo_deploys_both_environments() -> None:
    subprocess.run([PROJECT / "tests/tools/demo", "inventory"], check=True, capture_output=True)
    run(SITE)
    inventory = STATE / "inventory.yml"
    inventory.write_text(re.sub(r"ovn_(networks|instances):", r"demo_\1:", inventory.read_text()))
    (STATE / "shop.yml.j2").write_text(*blocks(STEPS[1], r"yaml\+jinja"))
    (STATE / "group_vars").mkdir(exist_ok=True)
    (STATE / "group_vars/all.yml").write_text(*blocks(STEPS[2], "yaml"))
    follow(STEPS[2])


def test_a_request_to_the_public_address_passes_all_tiers() -> None:
    follow(STEPS[3])


def test_the_operator_sees_who_talks_to_whom() -> None:
    output = follow(STEPS[4])
    for conversation in (r"198\.18\.1\.1 .*prod-web[12] .*8080", r"prod-web[12] .*prod-app1 .*8080", r"prod-app1 .*prod-db1 .*5432"):
        assert re.search(conversation, output), output


def test_staging_answers_from_its_own_database() -> None:
    follow(STEPS[3].replace("prod", "staging").replace("198.18.1.49", "198.18.1.50"))


@pytest.mark.parametrize(("source", "target"), sorted(ALLOWED))
def test_instance_names_resolve_in_the_previous_tier(source: str, target: str) -> None:
    env, _dash, tier = INSTANCES[target].network.partition("-")
    url = f"{target}.{env}-{tier}.ovn:{PORTS[tier]}"
    assert comes_true(lambda: fetch(INSTANCES[source], url) == f"Hello from {env}")


@pytest.mark.parametrize("family", ["inet", "inet6"])
def test_only_the_allowed_connections_work(family: str) -> None:
    working = set()
    for target in INSTANCES.values():
        address, port = target.address(family), PORTS[target.network.partition("-")[2]]
        url = f"[{address}]:{port}" if family == "inet6" else f"{address}:{port}"
        # The service answers locally, so only the network can stop the other instances.
        assert fetch(target, url).startswith("Hello"), target
        working |= {(source.name, target.name) for source in INSTANCES.values() if source != target and fetch(source, url)}
    assert working == ALLOWED


def test_staging_reaches_neither_the_public_address_nor_the_names_of_production() -> None:
    assert not fetch(INSTANCES["staging-web1"], "198.18.1.49")
    assert INSTANCES["staging-app1"].run("getent ahosts pg.prod-db.ovn").rc != 0


def test_a_second_run_changes_nothing() -> None:
    output = run(SITE)
    assert "Networks: No changes." in output and not re.search(r"changed=[1-9]|WARNING", output), output
