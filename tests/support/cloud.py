# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cloud for playbooks, of any size: real databases and a real ovn-northd, and hosts that are there in the inventory only.

What Ansible does for a host is done in full, up to the module that it would send there: see callbacks/scale.py.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

import ansible_collections.overlay.ovn as collection

from .northd import Northd
from .servers import Server

PLACE = Path(next(iter(collection.__path__)))
UPLINK = {"name": "UPLINK", "parent": "eth1", "ipv4_gateway": "198.18.1.1/24", "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.199"]}
ACL = {"name": "web", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "80"}]}


# The variables of a host that is down.
DOWN = {"ansible_connection": "ssh"}


@dataclass(frozen=True)
class Run:
    """What a run of ansible-playbook did. C(tasks) have a name (task) and the hosts it ran for;
    C(modules) are those that hosts would have run, with the host, the task (within) and the names of their options."""

    text: str
    status: int
    wall: float
    tasks: list[dict]
    modules: list[dict]

    @property
    def turns(self) -> int:
        """How often Ansible took up a task for a host, be it only to skip it."""
        return sum(task["hosts"] for task in self.tasks)

    def on(self, module: str) -> list[str]:
        """The hosts that would have run this module."""
        return sorted(each["host"] for each in self.modules if each["module"].rpartition(".")[2] == module)


def network(number: int) -> dict:
    return {"name": f"net{number}", "network": "UPLINK", "ipv4_address": f"10.{number + 10}.0.1/16", "ipv4_nat": True,
            "ipv6_address": f"fd42:{number + 10}::1/64", "security_acls": ["web"]}


def instance(number: int, hosts: int, networks: int) -> dict:
    address = f"10.{number % networks + 10}.{number // 250}.{number % 250 + 2}"
    nic = {"network": f"net{number % networks}", "netns": f"c{number}", "ipv4_address": address}
    return {"name": f"c{number}", "host": f"h{number % hosts}", "nics": [nic]}


class Cloud:
    """C(hosts) chassis, of which the first three are gateways, and a central host. C(sources) has initial database files, by database name."""

    def __init__(self, folder: Path, root: Path, hosts: int, instances: int, networks: int = 20, sources: dict[str, Path] | None = None):
        sources = sources or {}
        for name in ("nb", "sb"):
            (folder / name).mkdir()
        self.folder = folder
        # With the default of 1 ms, waiting for workers takes a large share of a busy machine.
        (folder / ".ansible.cfg").write_text("[defaults]\ninternal_poll_interval = 0.01\n")
        self.northbound = Server(folder / "nb", root, "OVN_Northbound", sources.get("OVN_Northbound"))
        self.northd = Northd(self.northbound, folder / "sb", root, sources.get("OVN_Southbound"))
        self.hosts = [f"h{number}" for number in range(hosts)]
        self.centrals: dict[str, dict] = {"central": {}}
        # Hosts of the inventory that have no part in OVN.
        self.strangers: list[str] = []
        self.variables = {
            "ansible_connection": "local", "ansible_python_interpreter": sys.executable, "ovn_undo_dir": str(folder / "undo"),
            # The only default that is overridden: the simulated listeners use TCP, unless scale_tls is set.
            "ovn_tls": False,
            "ovn_northbound_connection": [self.northbound.endpoint], "ovn_southbound_connection": [self.northd.southbound.endpoint],
            "ovn_uplinks": [UPLINK], "ovn_network_acls": [ACL], "ovn_networks": [network(number) for number in range(networks)],
            "ovn_instances": [instance(number, hosts, networks) for number in range(instances)],
        }

    def register_chassis(self) -> None:
        """Create the southbound records that ovn-controller would create on each host."""
        hosts = self.inventory()["all"]["children"]["ovn_chassis"]["hosts"]
        commands = [word for name, own in hosts.items() for word in ("--", "chassis-add", name, "geneve", own["ovn_encap_ip"])]
        subprocess.run(["ovn-sbctl", f"--db={self.northd.southbound.endpoint}", *commands], check=True)

    def stop(self) -> None:
        self.northd.stop()
        self.northbound.stop()

    def play(self, book: str | list[dict], *arguments: str) -> Run:
        """Run a playbook of the collection, or these plays."""
        log, inventory, file = self.folder / "log", self.folder / "hosts.json", self.folder / "play.yml"
        log.write_text("")
        inventory.write_text(json.dumps(self.inventory()))
        if not isinstance(book, str):
            file.write_text(json.dumps(book))
        command = [sys.executable, "-m", "ansible", "playbook", "-i", inventory, PLACE / "playbooks" / book if isinstance(book, str) else file]
        started = time.monotonic()
        done = subprocess.run([*command, *arguments], env=self.environment(), capture_output=True, text=True, check=False)
        lines = [json.loads(line) for line in log.read_text().splitlines()]
        return Run(done.stdout + done.stderr, done.returncode, time.monotonic() - started,
                   [line for line in lines if "task" in line], [line for line in lines if "module" in line])

    def environment(self) -> dict[str, str]:
        """In which Ansible finds the collection, and no host."""
        return {
            **os.environ, "ANSIBLE_COLLECTIONS_PATH": str(PLACE.parents[2]), "ANSIBLE_NOCOLOR": "1", "HOME": str(self.folder),
            "ANSIBLE_FORKS": "50", "ANSIBLE_CALLBACK_PLUGINS": str(Path(__file__).with_name("callbacks")),
            "ANSIBLE_CALLBACKS_ENABLED": "scale", "SCALE_LOG": str(self.folder / "log"),
        }

    def inventory(self) -> dict:
        chassis = {name: {"ovn_encap_ip": f"198.18.{number // 200 + 4}.{number % 200 + 1}"} for number, name in enumerate(self.hosts)}
        groups = {"ovn_central": self.centrals, "ovn_chassis": chassis, "ovn_gateways": dict.fromkeys(self.hosts[:3], {}),
                  "others": dict.fromkeys(self.strangers, {})}
        return {"all": {"vars": self.variables, "children": {name: {"hosts": hosts} for name, hosts in groups.items()}}}
