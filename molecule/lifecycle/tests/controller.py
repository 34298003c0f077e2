# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the playbooks over SSH with sudo.

SSH enters each container through its loopback interface. Like a management network, this keeps working when a fault breaks the underlay.
"""

from __future__ import annotations

import json
import os
import signal
import subprocess
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from lab import CHASSIS, LAB, PROJECT, STATE, underlay
from site_model import Model

INVENTORY, MODEL, SSH_CONFIG, HEALTH = (STATE / name for name in ("inventory.json", "model.json", "ssh_config", "health.json"))
TIMEOUT = 1800


@dataclass
class Output:
    """The result of ansible-playbook."""

    rc: int
    text: str

    @property
    def plan(self) -> dict[str, Any]:
        """The job artifact ovn_plan."""
        return json.JSONDecoder().raw_decode(self.text.rpartition("\tRUN: ")[2])[0]["ovn_plan"]


def save(model: Model) -> None:
    """Write the inventory, and keep the model so that another test run can continue on the same lab."""
    INVENTORY.write_text(json.dumps(model.inventory(), indent=1))
    MODEL.write_text(json.dumps(asdict(model)))
    SSH_CONFIG.write_text(
        f"IdentityFile {STATE}/key\nUserKnownHostsFile {STATE}/known_hosts\nStrictHostKeyChecking accept-new\n"
        f"ControlMaster auto\nControlPersist 120\nControlPath {STATE}/ssh-%h\n"
        + "".join(f"Host {underlay(name)}\n  ProxyCommand podman exec --interactive {LAB}-{name} nc -N 127.0.0.1 22\n" for name in CHASSIS)
    )


def load() -> Model | None:
    return Model(**json.loads(MODEL.read_text())) if MODEL.exists() else None


def _collections_path(checkout: str) -> str:
    link = STATE / "baseline/ansible_collections/overlay/ovn"
    link.parent.mkdir(parents=True, exist_ok=True)
    link.unlink(missing_ok=True)
    link.symlink_to(Path(checkout).resolve())
    return str(link.parents[2])


def _start(playbook: str, *options: str, checkout: str = "") -> subprocess.Popen[str]:
    environment = {
        **os.environ,
        "ANSIBLE_CONFIG": str(PROJECT / "molecule/lab/ansible.cfg"),
        "ANSIBLE_SSH_ARGS": f"-F {SSH_CONFIG}",
        "ANSIBLE_SHOW_CUSTOM_STATS": "1",
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
        "ANSIBLE_FORCE_COLOR": "0",
        "ANSIBLE_TIMEOUT": "30",
        "PYTHONPATH": str(PROJECT / "tests/tools/bytecode"),
        **({"ANSIBLE_COLLECTIONS_PATH": _collections_path(checkout)} if checkout else {}),
    }
    return subprocess.Popen(
        ["ansible-playbook", "--inventory", str(INVENTORY), playbook if "/" in playbook else f"overlay.ovn.{playbook}", *options],
        env=environment,
        text=True,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        start_new_session=True,
    )


def run(playbook: str, *options: str, may_fail: bool = False, checkout: str = "") -> Output:
    with _start(playbook, *options, checkout=checkout) as process:
        try:
            text = process.communicate(timeout=TIMEOUT)[0]
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)
    (STATE / f"{playbook}.log").write_text(text)
    assert may_fail or process.returncode == 0, f"{playbook} failed:\n{text[-5000:]}"
    return Output(process.returncode, text)


def interrupt_site(tasks: int) -> None:
    """Kill the site playbook when it has started this many tasks after its first change, or at the latest before its recap."""
    with _start("site") as process:
        assert process.stdout and any(line.startswith("changed: ") for line in process.stdout), "site ended without a change"
        for line in process.stdout:
            tasks -= line.startswith("TASK [")
            if tasks <= 0 or line.startswith("PLAY RECAP"):
                break
        os.killpg(process.pid, signal.SIGKILL)


def status(checkout: str = "") -> tuple[Output, list[dict[str, Any]]]:
    """Run the status playbook of this or another checkout, and return its output and findings."""
    HEALTH.unlink(missing_ok=True)
    output = run("status", "-e", f"ovn_status_json={HEALTH}", may_fail=True, checkout=checkout)
    return output, json.loads(HEALTH.read_text())["findings"] if HEALTH.exists() else []
