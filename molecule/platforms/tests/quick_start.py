# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user who follows the README on one host, over SSH and with a sudo password."""

from __future__ import annotations

import json
import re
import subprocess
from typing import Any

import yaml
from lab import LAB, PROJECT, STATE, Instance, Run, comes_true, host, run_playbook_command, underlay

README = (PROJECT / "README.md").read_text(encoding="utf-8").partition("```yaml\n")[2].partition("```")[0]


def login(name: str) -> dict[str, Any]:
    """Return the connection variables of a host. SSH comes from the upstream router, so it passes the host's firewall."""
    return {
        "ansible_host": underlay(name),
        "ansible_user": "deploy",
        "ansible_become_password": "lab-password",
        "ansible_private_key_file": f"{STATE}/{name}.key",
        "ansible_control_path_dir": str(STATE),
        "ansible_ssh_timeout": 30,
        "ansible_ssh_common_args": f"-F none -o UserKnownHostsFile={STATE}/known_hosts -o StrictHostKeyChecking=accept-new "
        f"-o ProxyCommand='podman exec --interactive {LAB}-outside nc -N %h 22'",
    }


def printed_commands(run: Run) -> list[str]:
    """Return the commands at the end of the warnings."""
    return list(dict.fromkeys(re.findall(r"^\[WARNING\].* run: (.*)$", run.text, re.MULTILINE)))


class QuickStart:
    """The README's inventory for one host, with additional variables."""

    def __init__(self, name: str, **variables: Any) -> None:
        self.name, self.host, self.c1 = name, host(name), Instance("c1", name, "net1", "c1")
        self.inventory = yaml.safe_load(README.replace("host1", name))
        self.inventory["all"]["children"]["ovn_central"]["hosts"][name] = login(name)
        self.variables = self.inventory["all"]["vars"]
        self.variables.update(variables, ovn_bridge_datapath_type="netdev")

    def sh(self, command: str) -> str:
        return self.host.check_output(command)

    def play(self, playbook: str | dict[str, Any], *options: str, fails: bool = False) -> Run:
        """Run a playbook of the collection, or a play of the user."""
        (own := STATE / "play.yml").write_text(json.dumps([playbook]), encoding="utf-8")
        target = f"overlay.ovn.{playbook}" if isinstance(playbook, str) else str(own)
        (inventory := STATE / f"{self.name}.json").write_text(json.dumps(self.inventory), encoding="utf-8")
        run = run_playbook_command(["ansible-playbook", "-v", "-i", str(inventory), *options, target])
        with (STATE / f"{self.name}.log").open("a", encoding="utf-8") as log:
            log.write(run.text)
        assert bool(run.rc) == fails, run.text[-4000:]
        return run

    def rejected(self, *options: str) -> str:
        """Return the output of a site playbook that must fail and leave the host unchanged."""
        listing = "find /etc /usr/local /var/lib/apt -printf '%p %T@\\n' | sort"
        before = self.sh(listing)
        run = self.play("site", *options, fails=True)
        assert not any(run.changed.values()) and self.sh(listing) == before
        return run.text

    def reboot(self) -> None:
        for socket in filter(lambda path: path.is_socket(), STATE.iterdir()):
            subprocess.run(["ssh", "-S", str(socket), "-O", "exit", self.name], check=False, capture_output=True)
        subprocess.run(["podman", "restart", "--time=60", f"{LAB}-{self.name}"], check=True, capture_output=True)
        state = comes_true(lambda: re.findall("running|degraded", self.host.run("systemctl is-system-running").stdout), 300)
        assert state == ["running"], self.sh("systemctl --failed")
        assert comes_true(lambda: self.host.run("ping -c 1 -W 1 198.18.1.1").rc == 0, 60)

    def reaches_the_outside(self, client: str = "ip netns exec c1 curl -sf --max-time 4") -> bool:
        """Return whether an instance fetches a page by name, with the address of its host."""
        fetched = self.host.run(f"{client} http://www.example.com").rc == 0
        return fetched and underlay(self.name) in host("outside").check_output("tail -n 1 /var/log/lab-web.log")

    def deploy(self) -> list[str]:
        """Run site, verify that it is refused until the firewall commands that it prints have run, and return them."""
        (command,) = set(re.findall(r"run: `([^`]+)`", self.rejected()))
        self.sh(command)
        assert not printed_commands(self.play("site")) and self.c1.address("inet") == "10.173.1.2"
        assert comes_true(self.reaches_the_outside, 60)
        return [command]

    def assert_settled(self) -> None:
        assert comes_true(self.reaches_the_outside, 120)
        run = self.play("site")
        assert not any(run.changed.values()) and not printed_commands(run) and "Roles that must" not in run.text, run.text[-4000:]
        status = self.play("status").text
        assert "No problems found" in status, status[-4000:]
