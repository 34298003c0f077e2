# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""With ovn_tls, a compromised chassis does not give control of the whole site."""

from __future__ import annotations

import pytest
from lab import host, rows

CHASSIS = "/etc/ovn/pki/chassis/current"
CENTRAL = "198.18.0.11"


def asked(command: str, port: int, files: str = CHASSIS, scheme: str = "ssl", trusts: str = "ca.pem") -> tuple[int, str]:
    """Run an OVN tool on host2 and return its result (ovn-nbctl(8), PKI Options)."""
    tool, _space, rest = command.partition(" ")
    keys = f"--private-key={files}/key.pem --certificate={files}/cert.pem --ca-cert={files}/{trusts}"
    done = host("host2").run(f"{tool} --timeout=5 --no-leader-only {keys} --db={scheme}:{CENTRAL}:{port} {rest}")
    return done.rc, done.stdout + done.stderr


def test_chassis_are_connected() -> None:
    for name in ("host1", "host2", "host3"):
        assert host(name).check_output("ovn-appctl -t ovn-controller connection-status") == "connected"
        assert host(name).check_output("ovs-vsctl get Open_vSwitch . external_ids:ovn-remote") == f'"ssl:{CENTRAL}:6642"'


@pytest.mark.parametrize("port", [6641, 6642])
def test_clients_without_a_valid_certificate_are_rejected(port: int) -> None:
    tool = "ovn-nbctl" if port == 6641 else "ovn-sbctl"
    assert asked(f"{tool} show", port, scheme="tcp")[0] != 0
    made = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=host2 -days 1"
    host("host2").check_output(
        f"mkdir -p /tmp/stranger && cp {CHASSIS}/ca.pem /tmp/stranger/ && {made} -keyout /tmp/stranger/key.pem -out /tmp/stranger/cert.pem"
    )
    assert asked(f"{tool} show", port, "/tmp/stranger")[0] != 0


def test_a_chassis_can_read_but_changes_only_its_own_rows() -> None:
    assert asked("ovn-nbctl show", 6641)[0] != 0, "it has no say in the networks"
    status, said = asked("ovn-sbctl --bare --columns=name list Chassis", 6642)
    assert status == 0 and set(said.split()) == {"host1", "host2", "host3"}
    status, said = asked("ovn-sbctl chassis-del host3", 6642)
    assert status != 0 and "prohibit row deletion" in said
    assert {row["name"] for row in rows("ovn-sbctl", "chassis", "name")} == {"host1", "host2", "host3"}
