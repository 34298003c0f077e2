# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Archive what a deployed site has stored, for the compatibility tests of a release. The archive contains no private key."""

import subprocess
import tarfile
from pathlib import Path
from tempfile import TemporaryDirectory

from conftest import ADDRESSES, COMMAND, HERE

ARCHIVES = HERE.parents[1] / ".cache/results"
# The database files are copied as they are, with their RAFT logs.
SCRIPT = """mkdir -p /run/observed; cd /run/observed
apt-mark showhold > holds
firewall-cmd --list-all-zones > firewalld 2> /dev/null || rm firewalld
cp -L /etc/openvswitch/conf.db /var/lib/ovn/ovn?b_db.db . 2> /dev/null
cd /; tar -c --ignore-failed-read --exclude=python run/observed etc/overlay-ovn etc/ovn etc/default/ovn-* etc/nsd/overlay-ovn \
  etc/systemd/system/*overlay-ovn* var/lib/overlay-ovn* usr/local/lib/overlay-ovn 2> /dev/null"""


def record(name, hosts):
    ARCHIVES.mkdir(exist_ok=True)
    with TemporaryDirectory() as work, tarfile.open(ARCHIVES / f"{name}.tar.xz", "w:xz") as archive:
        for host in hosts:
            (root := Path(work, host)).mkdir()
            files = subprocess.check_output([*COMMAND, f"root@{ADDRESSES[host]}", SCRIPT], timeout=120)
            subprocess.run(["tar", "-xC", root], input=files, check=True)
            for path in root.rglob("*"):
                if not path.is_symlink() and path.is_file() and b"PRIVATE KEY-----" in path.read_bytes():
                    path.unlink()
            archive.add(root, host)
