# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A libvirt guest that migrates between host1 and host2 while a client measures what it loses. Both labs use it."""

from __future__ import annotations

import re
import shlex
import subprocess
from collections.abc import Callable
from dataclasses import dataclass

from lab import PROJECT, comes_true, underlay

ADDRESS = "10.14.0.21"
PACKAGES = ("libvirt-clients", "libvirt-daemon-system", "qemu-system-x86")
# The lab hosts have neither control groups nor labels for libvirt. They share a DMI UUID, and only each other can reach the TCP socket.
SETUP = f"""set -e
DEBIAN_FRONTEND=noninteractive apt-get -qy -o DPkg::Options::=--force-unsafe-io install --no-install-recommends {" ".join(PACKAGES)}
printf '%s\\n' 'user = "root"' 'security_driver = "none"' 'cgroup_controllers = []' 'namespaces = []' 'remember_owner = 0' \\
    'seccomp_sandbox = 0' 'max_core = 0' > /etc/libvirt/qemu.conf
printf 'auth_tcp = "none"\\nhost_uuid = "%s"\\n' $(cat /proc/sys/kernel/random/uuid) > /etc/libvirt/libvirtd.conf
systemctl stop libvirtd.service
systemctl start virtlogd.socket libvirtd.socket libvirtd-tcp.socket"""
# The userspace datapath cannot complete offloaded checksums.
DOMAIN = """<domain type='qemu'><name>vm1</name><memory unit='MiB'>192</memory><cpu><model>qemu64</model><feature policy='disable' name='cx16'/></cpu>
<os><type arch='x86_64' machine='q35'>hvm</type><kernel>/srv/vmlinuz</kernel><initrd>/srv/guest.cpio.gz</initrd>
<cmdline>console=ttyS0 quiet nokaslr no_timer_check mitigations=off</cmdline></os><features><acpi/></features>
<devices><serial type='null'/><interface type='ethernet'><mac address='02:42:0e:00:00:21'/><target dev='tap-vm1' managed='no'/>
<model type='virtio'/><driver name='qemu'><host csum='off'/><guest csum='off'/></driver></interface></devices></domain>"""
# Keeps one connection to the guest's echo server busy, and prints a line for each answer.
ECHO = """import socket, sys, time
connection = socket.create_connection((sys.argv[1], 7), 60)
while connection.send(b"x") and connection.recv(1):
    print(flush=True); time.sleep(0.05)"""


@dataclass(frozen=True)
class Guest:
    """`sh` runs a command on a host and returns its output. The host `client` has the network namespace client."""

    sh: Callable[[str, str], str]
    client: str
    # Whether libvirt creates the TAP device, as it does for an instance with a host list.
    managed: bool = False
    address: str = ADDRESS
    # The payload of each ping, in bytes.
    ping_size: int = 56

    def install(self, host: str, container: str, suite: str) -> None:
        """Install libvirt. The caller copies the guest's kernel and initramfs to /srv."""
        subprocess.run([PROJECT / "tests/tools/lab-packages", container, suite, *PACKAGES], check=True, stdout=subprocess.DEVNULL)
        self.sh(host, SETUP)

    def start(self, host: str = "host1") -> None:
        domain = DOMAIN.replace(" managed='no'", "") if self.managed else DOMAIN
        self.sh(host, f"echo {shlex.quote(domain)} > /srv/vm1.xml && virsh create /srv/vm1.xml")
        assert comes_true(lambda: self.probe(7) == "open", 480)

    def probe(self, port: int) -> str:
        """Return whether a TCP port of the guest is open, refused or silent."""
        status = self.sh(self.client, f"ip netns exec client timeout 3 bash -c ': > /dev/tcp/{self.address}/{port}'; echo $?")
        return {"0": "open", "124": "silent"}.get(status.strip(), "refused")

    def outage(self, action: Callable[[], object]) -> float:
        """Return the seconds of lost pings during an action. Assert that a TCP connection survives, and that migrate_to duplicates no reply."""
        for unit, program in (("ping", f"ping -n -D -i 0.02 -Mdo -s {self.ping_size}"), ("echo", f"python3 -c {shlex.quote(ECHO)}")):
            command = f"{program} {self.address}"
            self.sh(
                self.client,
                f": > /run/{unit}; systemd-run -qG -u {unit} -p StandardOutput=append:/run/{unit} ip netns exec client {command}",
            )
        try:
            self._await_answers()
            action()
            self._await_answers()
        finally:
            log = self.sh(self.client, "systemctl stop ping echo; cat /run/ping")
        assert self.managed or "DUP!" not in log
        assert "Frag needed" not in log
        sent = {
            int(number): float(at) - float(delay) / 1000
            for at, number, delay in re.findall(r"\[([\d.]+)\].*icmp_seq=(\d+) .*time=([\d.]+)", log)
        }
        answered = sorted(sent)
        print(f"{answered[-1] - answered[0] + 1 - len(answered)} pings lost, {len(answered)} answered, {log.count('DUP!')} duplicated")
        return sum(sent[after] - sent[before] for before, after in zip(answered, answered[1:]) if after > before + 1)

    def migrate(self, source: str, destination: str) -> float:
        """Migrate the guest, and return the seconds of loss beyond QEMU's pause."""
        address = underlay(destination)
        outage = self.outage(lambda: self.sh(source, f"virsh migrate --live vm1 qemu+tcp://{address}/system tcp://{address}"))
        (pause,) = re.findall(r"Total downtime: +(\d+)", self.sh(destination, "virsh domjobinfo --completed vm1"))
        print(f"{source} to {destination}: pings lost for {outage * 1000:.0f} ms, guest paused for {pause} ms")
        return outage - int(pause) / 1000

    def _await_answers(self) -> None:
        def answers() -> int:
            return int(self.sh(self.client, "wc -l < /run/echo"))

        before = answers()
        assert comes_true(lambda: answers() > before + 20, 60), "The TCP connection stalled or was closed."
