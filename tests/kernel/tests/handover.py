# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connections between the instances of the inventory "handover" and the uplink's router, which is the lab's own network namespace."""

import json
import os
import re
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import count, product
from pathlib import Path

from conftest import ADDRESSES, COMMAND, HERE, address, comes_true, output
from test_hardened import LOGIN
from test_home import lab

ROOT = HERE.parents[1]
OUTSIDE = ["ip", "netns", "exec", os.environ.get("LAB_NAME", "ovnlab") + "-kernel"]
PROGRAM = HERE / "files/flows.py"
ROUTER = {4: "198.18.1.1", 6: "fd42:18:1::1"}
LISTENERS = {"forward4": "198.18.1.51", "forward6": "fd42:18:1::51", "balancer4": "198.18.1.52", "balancer6": "fd42:18:1::52"}
KINDS = [*map("/".join, product(["tcp"], ["client", "server"], ["busy", "idle"])), "udp/client/busy", "udp/server/busy"]
NUMBERS = count(10000 + os.getpid() % 20 * 1000)  # an earlier run on the same hosts may have left its ports in use
REBOOT_POWERS_OFF = """set -e; mkdir -p /etc/systemd/system/systemd-reboot.service.d
printf '[Unit]\\nSuccessAction=poweroff-force\\n' > /etc/systemd/system/systemd-reboot.service.d/lab.conf; systemctl daemon-reload"""


def play(name, *options, **variables):
    command = ["ansible-playbook", "-i", HERE / "handover", ROOT / f"playbooks/{name}.yml", "-e", json.dumps(variables), *options]
    started = time.monotonic()
    done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    print(f"{name} {variables.get('ovn_hosts', '')}: {time.monotonic() - started:.0f} s")
    assert done.returncode == 0, done.stdout[-6000:]
    return done.stdout


def deploy(**variables):
    for host in ("host1", "host2", "host3"):
        download = [ROOT / "tests/tools/kernel-lab", "packages", host[-1], os.environ["LAB_SUITE"], "sudo"]
        subprocess.run(download, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True)
        output(host, f"set -e; DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends sudo; {LOGIN}")
    for each in (f"{ROUTER[4]}/24", f"{ROUTER[6]}/64 nodad"):
        subprocess.run([*OUTSIDE, "ip", "address", "replace", *each.split(), "dev", "wire2"], check=True)
    play("site", **variables)
    assert "system@ovs-system" in output("host1", "ovs-appctl dpif/show")


@contextmanager
def working_reboots():
    """Let the hosts reboot themselves. User Mode Linux loses its interfaces when it restarts, so they power off and are started again."""

    def start_when_off(host):
        pid_file = Path(os.environ["KERNEL_STATE"], host, "pid")
        while not finished.wait(0.5):
            if not Path("/proc", pid_file.read_text().strip()).exists():
                lab("boot", host[-1])

    for host in ADDRESSES:
        output(host, REBOOT_POWERS_OFF)
    finished = threading.Event()
    with ThreadPoolExecutor(len(ADDRESSES)) as pool:
        watchers = [pool.submit(start_when_off, host) for host in ADDRESSES]
        try:
            yield
        finally:
            finished.set()
    for watcher in watchers:
        watcher.result()


def southbound(arguments):
    return output("host3", f"ovn-sbctl --no-leader-only {arguments}").strip()


def gateway(network="net1"):
    return southbound(f"get Chassis {southbound(f'get Port_Binding cr-overlay-{network}-lr-lrp-ext chassis')} name")


def tcp_timeouts(host):
    """Return the seconds that remain for the conntrack entries of the established flows."""
    entries = output(host, "ovs-appctl dpctl/dump-conntrack -m -s").splitlines()
    # An inbound flow also has an entry in the SNAT zone, which translates nothing and sees no reply.
    established = [each for each in entries if "dport=7000" in each and "=ESTABLISHED" in each and "SEEN_REPLY" in each]
    return [int(re.search(r"timeout=(\d+)", each)[1]) for each in established]


class End:
    """A running flows.py."""

    def __init__(self, command):
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def ask(self, *command):
        print(json.dumps(command), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())


class Flows:
    """The ends in the instances and outside. Leaving the context closes all connections."""

    def __enter__(self):
        self.names = set()
        self.ends = {"outside": End([*OUTSIDE, "python3", PROGRAM, *ROUTER.values()])}
        host = [*COMMAND, f"root@{ADDRESSES['host3']}"]
        subprocess.run([*host, "cat > /run/flows.py"], input=PROGRAM.read_bytes(), check=True)
        for name in ("c1", "c2", "c3"):
            families = ("inet",) if name == "c3" else ("inet", "inet6")
            addresses = [comes_true(lambda name=name, family=family: address("host3", name, family)) for family in families]
            self.ends[name] = End([*host, f"ip netns exec {name} python3 /run/flows.py {' '.join(addresses)}"])
            # The first packets resolve the neighbors, and could be lost.
            for router in list(ROUTER.values())[: len(families)]:
                output("host3", f"ip netns exec {name} ping -c 2 -w 50 {router}")
        for end in self.ends.values():
            end.ask("check")
        return self

    def __exit__(self, *_error):
        for end in self.ends.values():
            end.process.communicate(timeout=60)

    def connect(self, client, path, kind, destination, port=0):
        name = f"{path}/{kind}/{next(NUMBERS)}"
        if self.ends[client].ask("connect", name, destination, port):
            self.names.add(name)
            return True
        return False

    def open_all(self):
        """Open each kind of flow on each path. Two instances use the same source port, so that the gateway must change one."""
        for kind in KINDS:
            for version, router in ROUTER.items():
                port = next(NUMBERS)
                assert self.connect("c1", f"snat{version}", kind, router, port)
                assert self.connect("c2", f"collision{version}", kind, router, port)
            assert self.connect("c3", "net2", kind, ROUTER[4])
            for path, listener in LISTENERS.items():
                for _number in range(1 if "forward" in path else 3 * ("tcp" in kind)):
                    assert self.connect("outside", path, kind, listener), path
        assert not self.broken()

    def transfer(self):
        """Send 256 kB on each idle flow."""
        for end in self.ends.values():
            end.ask("transfer", 256 * 1024)

    def broken(self, seconds=30):
        """Return the flows whose speaker gets no answer."""
        for end in self.ends.values():
            end.ask("reset")

        def unanswered():
            return self.names.difference(*(end.ask("check") for end in self.ends.values()))

        comes_true(lambda: not unanswered(), seconds)
        return sorted(unanswered())
