# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Start and delete the containers of a lab, both for the collection's own scenarios and for a user's inventory."""

from __future__ import annotations

import resource
import shutil
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from ansible.plugins.filter.core import to_uuid

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import run

LABEL = "overlay.ovn.lab.name"
NETWORKS = ("underlay", "wire")
TIMEOUT = 600
MAX_OPEN_FILES = 1048576
AWAIT_SYSTEMD = """
for attempt in $(seq 60); do
    if state=$(systemctl is-system-running --wait 2>/dev/null); then exit 0; fi
    sleep 0.5
done
{ echo "systemd is $state"; systemctl --failed --no-legend; } >&2
exit 1
"""


def podman(*arguments: str) -> str:
    """Run Podman and return its output. Concurrent commands fail now and then, so each is tried three times."""
    for _attempt in range(2):
        with suppress(OvnError):
            return run("podman", *arguments, timeout=TIMEOUT)
        time.sleep(2)
    return run("podman", *arguments, timeout=TIMEOUT)


@dataclass(frozen=True)
class Container:
    """A privileged container that runs systemd."""

    lab: str
    name: str
    hostname: str
    pidfile: str

    @property
    def pid(self) -> int:
        return int(Path(self.pidfile).read_text(encoding="ascii"))

    def shell(self, script: str) -> str:
        """Run a script in the container and return its output. The first command that fails raises OvnError."""
        return run("podman", "exec", "--interactive", self.name, "sh", "-e", stdin=script, timeout=TIMEOUT)


@dataclass(frozen=True)
class Boot:
    """How a container starts. Without `networks`, it has no link to the controller's network namespace."""

    image: str
    networks: Sequence[str] = ()
    environment: Mapping[str, str] = field(default_factory=dict)


def states(lab: str) -> dict[str, str]:
    """Return the state of each container of a lab, by name."""
    running = podman("ps", f"--filter=label={LABEL}={lab}", "--filter=status=running", "--format={{.Names}}").split()
    lines = podman("ps", "--all", f"--filter=label={LABEL}={lab}", "--format={{.Names}} {{.State}}").splitlines()
    # Podman 4 prints a sentence such as "Up 2 minutes ago" as the state.
    return {name: "running" if name in running else state.lower() for name, state, *_rest in map(str.split, lines)}


def start(container: Container, boot: Boot) -> bool:
    """Create or start a container, wait for systemd, and return whether anything changed."""
    Path(container.pidfile).parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    state = states(container.lab).get(container.name, "created")
    if state == "created":
        _create(container, boot)
    elif state != "running":
        podman("start", container.name)
    container.shell(AWAIT_SYSTEMD)
    return state != "running"


def _create(container: Container, boot: Boot) -> None:
    networks = [f"{_network(container.lab, name)}:interface_name=eth{index}" for index, name in enumerate(boot.networks)]
    # crun rejects hybrid cgroup layouts, and not every machine lets Podman raise its limits.
    open_files = min(resource.getrlimit(resource.RLIMIT_NOFILE)[1], MAX_OPEN_FILES)
    podman(
        "--runtime=runc",
        "run",
        "--detach",
        "--replace",
        "--privileged",
        "--systemd=always",
        f"--ulimit=nofile=1024:{open_files}",
        "--ulimit=nproc=4096:4096",
        "--no-hosts",
        f"--name={container.name}",
        f"--label={LABEL}={container.lab}",
        f"--hostname={container.hostname}",
        f"--pidfile={container.pidfile}",
        *(["--dns=none", *(f"--network={each}" for each in networks)] if networks else ["--network=none"]),
        *(f"--env={name}={value}" for name, value in {"container_uuid": to_uuid(container.name), **boot.environment}.items()),
        boot.image,
        "/sbin/init",
    )


def _network(lab: str, name: str) -> str:
    """Create a network without addresses unless it exists, and return its name. Another host's task may create it first."""
    network = f"{lab}-{name}"
    try:
        run("podman", "network", "create", "--internal", "--disable-dns", "--ipam-driver=none", network, timeout=TIMEOUT)
    except OvnError:
        if network not in podman("network", "ls", "--quiet").split():
            raise
    return network


def destroy(lab: str, directory: Path) -> bool:
    """Delete the containers, networks and state directory of a lab, and return whether any existed."""
    if containers := states(lab):
        podman("rm", "--force", "--ignore", "--time=2", "--volumes", *containers)
    if networks := {f"{lab}-{name}" for name in NETWORKS}.intersection(podman("network", "ls", "--quiet").split()):
        podman("network", "rm", *networks)
    if existed := directory.exists():
        shutil.rmtree(directory)
    return bool(containers or networks or existed)
