# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lab as the tests of every scenario see it: its hosts, its instances, its databases, and runs of the playbooks."""

from __future__ import annotations

import csv
import json
import os
import re
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache
from itertools import zip_longest
from pathlib import Path
from typing import Any

import yaml
from testinfra.backend.base import BaseBackend, CommandResult
from testinfra.host import Host

PROJECT = Path(__file__).parents[3]
INVENTORY = PROJECT / "molecule" / "inventory"
PLAYBOOKS = Path(os.environ.get("LAB_PLAYBOOKS", PROJECT / "playbooks"))
CHASSIS = ("host1", "host2", "host3")
PROGRAMS = "/usr/local/lib/lab-programs"
LAB = os.environ.get("LAB_NAME", "ovnlab")
STATE = Path(os.environ.get("LAB_STATE", f"/var/lib/overlay-ovn-lab/{LAB}"))


def variables(inventory: Path = INVENTORY) -> dict[str, Any]:
    """What is to be built."""
    return yaml.safe_load((inventory / "group_vars" / "all.yml").read_text(encoding="utf-8"))


def underlay(name: str) -> str:
    """The address of a host, which its folder is named after."""
    return "198.18.0.1" if name == "outside" else f"198.18.0.1{name.removeprefix('host')}"


def first_process(name: str) -> str:
    return (STATE / underlay(name) / "pid").read_text(encoding="ascii").strip()


class Namespaces(BaseBackend):
    """For testinfra: enters the namespaces of a host's first process, some ten times quicker than C(podman exec)."""

    NAME = "lab"

    def run(self, command: str, *args: str, **kwargs: Any) -> CommandResult:
        pid = first_process(self.hostname)
        return self.run_local(
            f"nsenter --target={pid} --mount --uts --ipc --net --pid -- env -i HOME=/root LANG=C.UTF-8 "
            "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin /bin/sh -c %s",
            "cd /root && " + self.get_command(command, *args),
        )


@cache
def host(name: str) -> Host:
    """One host of the lab."""
    return Host(Namespaces(name))


def install_programs(*names: str) -> None:
    """Copy the test programs of molecule/lab/programs to PROGRAMS on these hosts."""
    for name in names:
        shutil.copytree(PROJECT / "molecule/lab/programs", f"/proc/{first_process(name)}/root{PROGRAMS}", dirs_exist_ok=True)


def rows(tool: str, table: str, *columns: str, where: str = "", on: str = "host1") -> list[dict[str, str]]:
    """Rows of a table as dicts of text; tool is ovn-nbctl or ovn-sbctl."""
    verb = f"find {table} {where}" if where else f"list {table}"
    # check_output would take away the empty lines of rows that hold nothing in these columns.
    command = f"{tool} --no-leader-only --format=csv --data=bare --no-headings --columns={','.join(columns)} {verb}"
    done, until = host(on).run(command), time.monotonic() + 20
    while done.rc and time.monotonic() < until:  # a server that starts anew turns its first clients away
        time.sleep(0.5)
        done = host(on).run(command)
    assert done.rc == 0, done.stderr
    return [dict(zip_longest(columns, row, fillvalue="")) for row in csv.reader(done.stdout.splitlines())]


def tables_with_rows() -> set[str]:
    """Return the northbound tables that have rows, except those that configure the database servers."""
    dump = host("host1").check_output("ovsdb-client --no-leader-only --format=json dump unix:/run/ovn/ovnnb_db.sock OVN_Northbound")
    tables = [json.loads(line) for line in dump.splitlines() if line]
    assert len(tables) > 20
    return {table["caption"].split()[0] for table in tables if table["data"]} - {"NB_Global", "Connection", "SSL"}


@dataclass(frozen=True)
class Instance:
    """An instance: a network namespace on a host."""

    name: str
    host: str
    network: str
    netns: str

    def run(self, command: str) -> CommandResult:
        return host(self.host).run(f"ip netns exec {self.netns} {command}")

    def output(self, command: str) -> str:
        done = self.run(command)
        assert done.rc == 0, f"{self.name}: {command}: {done.stdout}{done.stderr}"
        return done.stdout

    def addresses(self) -> list[dict[str, Any]]:
        links = json.loads(self.output("ip -json address show dev eth0"))
        return [entry for link in links for entry in link.get("addr_info", []) if entry.get("scope") == "global"]

    def address(self, family: str) -> str:
        found = [entry["local"] for entry in self.addresses() if entry["family"] == family]
        assert found, f"{self.name} has no {family} address"
        return found[0]

    def pings(self, address: str, options: str = "") -> bool:
        return self.run(f"ping -n -q -c 3 -i 0.2 -W 2 {options} {address}").rc == 0

    def pings_from(self, source: str, target: str) -> bool:
        return pings_from(self.host, f"ip netns exec {self.netns}", source, target)


def pings_from(on: str, inside: str, source: str, target: str) -> bool:
    """Return whether a guest gets answers with an additional address. `inside` is the prefix for commands in its network namespace."""
    there = host(on)
    there.check_output(f"{inside} ip address add {source} dev eth0" + (" nodad" if ":" in source else ""))
    try:
        status = there.run(f"{inside} ping -n -q -c 3 -i 0.2 -W 2 -I {source} {target}").rc
    finally:
        there.check_output(f"{inside} ip address delete {source}/{128 if ':' in source else 32} dev eth0")
    assert status in (0, 1), f"ping failed with {status}"
    return status == 0


def comes_true(check: Callable[[], Any], seconds: float = 30) -> Any:
    """What the check says once it says yes; its last no, when it has not by then."""
    until = time.monotonic() + seconds
    while not (found := check()):
        if time.monotonic() > until:
            return found
        time.sleep(0.5)
    return found


def restart(name: str) -> None:
    """Start a host again, and wait until it is up."""
    subprocess.run(["podman", "restart", "--time", "5", f"{LAB}-{name}"], check=True, capture_output=True)
    assert comes_true(lambda: host(name).run("systemctl is-system-running").stdout.strip() == "running", 60)


def ask(inventory: Path, module: str, *flags: str, **options: Any) -> dict[str, Any]:
    """What a module of the collection says on the central host; C(inventory) is the scenario's own."""
    command = ["ansible", "ovn_central[0]", "--inventory", str(INVENTORY), "--inventory", str(inventory), "--module-name", module, *flags]
    command += ["--args", json.dumps(options)] if options else []
    done = subprocess.run(command, capture_output=True, text=True, check=False, env=_environment())
    assert done.returncode == 0, done.stdout + done.stderr
    return json.loads(done.stdout[done.stdout.index("{"):])


def _environment() -> dict[str, str]:
    """Ours, without what would change the form of Ansible's words."""
    environment = {**os.environ, "ANSIBLE_CALLBACK_RESULT_FORMAT": "json", "ANSIBLE_NOCOLOR": "1", "NO_COLOR": "1"}
    environment.pop("ANSIBLE_FORCE_COLOR", None)
    environment["ANSIBLE_CONFIG"] = str(PROJECT / "molecule" / "lab" / "ansible.cfg")
    return environment


@dataclass
class Run:
    """What a playbook did."""

    rc: int
    text: str
    changed: dict[str, int] = field(default_factory=dict)
    results: list[dict[str, Any]] = field(default_factory=list)


def assert_no_warning(output: str) -> None:
    """Fail if the output has a warning of Ansible, of the summary or of the status playbook."""
    warnings = re.findall(r"^.*\b(?:WARNING|Warning:|Warning for ).*$", output, re.MULTILINE)
    assert not warnings, "\n".join(warnings)


def _command(name: str, *options: str) -> list[str]:
    return ["ansible-playbook", "--inventory", str(INVENTORY), "-v", *options, str(PLAYBOOKS / name)]


def break_off(words: str, name: str, *options: str) -> None:
    """Run a playbook, and kill it when it has said these words."""
    with subprocess.Popen(_command(name, *options), stdout=subprocess.PIPE, text=True, env=_environment(), start_new_session=True) as run:
        assert any(words in line for line in run.stdout), f"{name} has ended without saying {words}"
        os.killpg(run.pid, signal.SIGKILL)


def with_event(words: str, event: Callable[[], None], name: str, *options: str) -> Run:
    """Run a playbook to its end. When it first prints these words, pause it and call a function."""
    pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen(_command(name, *options), **pipes, text=True, env=_environment()) as run:
        before = ""
        for line in run.stdout:
            before += line
            if words in line:
                break
        assert words in before, before[-5000:]
        # The workers continue, because a container cannot stop until they have reaped their processes in it.
        run.send_signal(signal.SIGSTOP)
        try:
            event()
        finally:
            run.send_signal(signal.SIGCONT)
        after = run.stdout.read()
    return Run(run.returncode, before + after)


def playbook(name: str, *options: str) -> Run:
    """Run a playbook of the collection on the lab; its changed results come along as dicts."""
    return run_playbook_command(_command(name, *options))


def run_playbook_command(command: list[str]) -> Run:
    """Run a command that prints the output of ansible-playbook -v, and parse that output."""
    done = subprocess.run(command, capture_output=True, text=True, check=False, env=_environment())
    recap = re.findall(r"^(\S+)\s+: ok=\d+\s+changed=(\d+)", done.stdout, re.MULTILINE)
    results = re.findall(r"^changed: \[.*\] (?:=> \(item=.*?\) )?=> (\{.*\})$", done.stdout, re.MULTILINE)
    return Run(
        done.returncode,
        done.stdout + done.stderr,
        {name: int(count) for name, count in recap},
        [json.loads(result) for result in results],
    )
