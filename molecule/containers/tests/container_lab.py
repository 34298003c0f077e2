# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Commands for the lab of the containers scenario. host1 has Debian 13's Docker, and host2 that of Debian unstable."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml
from lab import STATE, Run, comes_true, first_process, host, restart, run_playbook_command

SCENARIO = Path(__file__).parents[1]
HOSTS = ("host1", "host2")
EACH_HOST = pytest.mark.parametrize("on", HOSTS)
# runc cannot mount the control groups inside a lab host.
CGROUPS = "/sys/fs/cgroup:/sys/fs/cgroup:ro"
RUN = f"run --volume {CGROUPS} --cap-add NET_RAW"


def load(name: str) -> Any:
    return yaml.safe_load((SCENARIO / name).read_text(encoding="utf-8"))


def sh(command: str, on: str = "host1") -> str:
    return host(on).check_output(command)


def reboot_hosts() -> None:
    """Unlike a real host, a lab host returns with a new MAC address, so the other one must forget the address that its tunnel uses."""
    for on in HOSTS:
        restart(on)
    sh("ovs-appctl tnl/neigh/flush", HOSTS[0])


def put(path: str, text: str, on: str = "host1") -> None:
    host(on).check_output(f"mkdir -p {Path(path).parent} && printf '%%s\\n' %s > {path}", text)


def error(command: str, on: str = "host1") -> str:
    done = host(on).run(command)
    assert done.rc, done.stdout
    return done.stderr


def eventually(command: str, on: str = "host1") -> str:
    """Return the output of a command once it has any."""
    return comes_true(lambda: host(on).run(command).stdout.strip() or None, 90) or sh(command, on)


def fetch(container: str, url: str, on: str = "host1") -> str:
    """Return the client address that a test server sees."""
    return eventually(f"docker exec {container} timeout 10 wget -qO- {url}", on).removeprefix("client ")


def resolve_with_musl(container: str, name: str, on: str) -> str:
    subprocess.run(["musl-gcc", "-static", "-o", f"/proc/{first_process(on)}/root/srv/resolve", SCENARIO / "files/resolve.c"], check=True)
    sh(f"docker cp /srv/resolve {container}:/bin/", on)
    return eventually(f"docker exec {container} resolve {name}", on)


def compose(project: str, services: dict[str, Any], networks: dict[str, Any], on: str = "host1") -> None:
    """Start a project, whose file is PROJECT/compose.yml."""
    services = {
        name: {"image": "app", "restart": "always", **each, "volumes": [CGROUPS, *each.get("volumes", ())]}
        for name, each in services.items()
    }
    put(f"/root/{project}/compose.yml", json.dumps({"services": services, "networks": networks}), on)
    sh(f"cd {project} && docker compose up --detach --force-recreate", on)


def play(name: str, *options: str, fails: bool = False, **variables: Any) -> Run:
    done = run_playbook_command(
        ["ansible-playbook", "-i", str(SCENARIO / "inventory"), *options, "-e", json.dumps(variables), f"overlay.ovn.{name}"]
    )
    (STATE / f"{name}.log").write_text(done.text, encoding="utf-8")
    assert bool(done.rc) == fails, done.text[-4000:]
    return done
