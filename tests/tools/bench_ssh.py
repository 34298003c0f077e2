# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Count the SSH calls of an unchanged site, and time it as a multiple of ping. bench-ssh passes its directory and the host's process ID."""

from __future__ import annotations

import json
import os
import re
import statistics
import subprocess
import sys
import time
from pathlib import Path

TOOLS = Path(__file__).resolve().parent
ROUND_TRIP = 0.05
RUNS = 3
TARGET = 7
SITE = ("ansible-playbook", "overlay.ovn.site")
PING = ("ansible", "all", "-m", "ping")


def write_inventory(directory: Path, pid: str) -> None:
    """Write the README's inventory as printed, and host variables for the login and for the lab's datapath."""
    readme = (TOOLS.parents[1] / "README.md").read_text(encoding="utf-8")
    (directory / "inventory.yml").write_text(readme.partition("```yaml\n")[2].partition("```")[0], encoding="utf-8")
    proxy = f"nsenter --target {pid} --net {sys.executable} {TOOLS}/delayed_stream.py %h %p {ROUND_TRIP}"
    variables = {
        "ansible_user": "deploy",
        "ansible_private_key_file": f"{directory}/key",
        "ansible_control_path_dir": str(directory),
        "ansible_ssh_common_args": f"-F none -o UserKnownHostsFile={directory}/known_hosts -o StrictHostKeyChecking=accept-new "
        f"-o ProxyCommand='{proxy}'",
        "ovn_bridge_datapath_type": "netdev",
    }
    (directory / "host_vars").mkdir()
    (directory / "host_vars/host1.json").write_text(json.dumps(variables), encoding="utf-8")
    (directory / "ansible.cfg").touch()


def run(directory: Path, *command: str) -> tuple[float, str]:
    """Return the elapsed seconds and the output of an Ansible command with the default configuration."""
    environment = {name: os.environ[name] for name in ("PATH", "HOME", "LC_ALL", "ANSIBLE_COLLECTIONS_PATH")}
    started = time.monotonic()
    done = subprocess.run(
        [*command, "-i", "inventory.yml"],
        cwd=directory,
        env=environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode:
        sys.exit(done.stdout[-4000:] + done.stderr)
    return time.monotonic() - started, done.stdout


def count_calls(directory: Path, *options: str) -> str:
    """Describe the ssh and sftp calls in the verbose output of an unchanged site."""
    output = run(directory, *SITE, "-vvv", *options)[1]
    if re.search(r" changed=[1-9]", output):
        sys.exit(f"The site has changed again.\n{output[-4000:]}")
    calls = re.findall(r"SSH: EXEC .*", output)
    discovery = sum("ENDFOUND" in each for each in calls)
    return f"{len(calls) - discovery} SSH calls for {output.count('Using module file')} modules, and {discovery} to find Python"


def main(directory: Path, pid: str) -> None:
    write_inventory(directory, pid)
    seconds, output = run(directory, *SITE)
    print(output[output.rindex("TASK [") :])
    print(f"first site, OVN packages present: {seconds:.1f} s")
    print(f"unchanged site: {count_calls(directory)}")
    print(f"  without pipelining: {count_calls(directory, '-e', 'ansible_pipelining=false')}")
    # The commands alternate, because the speed of a shared machine changes.
    rounds = [[run(directory, *command)[0] for command in (SITE, PING)] for _number in range(RUNS)]
    site, ping = map(statistics.median, zip(*rounds))
    verdict = "met" if site <= TARGET * ping else "missed"
    print(f"unchanged site: {site:.1f} s, {site / ping:.1f} x ping ({ping:.1f} s), target {TARGET} x: {verdict}")


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2])
