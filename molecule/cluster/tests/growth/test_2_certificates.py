# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Client authentication of the databases, and key rotation without an outage."""

from __future__ import annotations

import json
import shutil

import pytest
from conftest import CENTRAL, THREE, Site, changed, unnoticed
from lab import CHASSIS, first_process, host, rows, underlay

PORTS = (6641, 6642, 6643, 6644, 16642)
OWN = "/etc/ovn/pki/central/current"
# A server that accepts a client answers its echo request, also on the RAFT ports.
KNOCK = """
import socket, ssl, sys
address, port, folder = sys.argv[1:]
line = socket.create_connection((address, int(port)), 2)
if folder != "-":
    context = ssl._create_unverified_context(certfile=folder + "/cert.pem", keyfile=folder + "/key.pem")
    line = context.wrap_socket(line)
line.sendall(b'{"id": 1, "method": "echo", "params": []}')
sys.exit(not line.recv(100).startswith(b"{"))
"""


def opens(source: str, folder: str, target: str = "host2") -> set[int]:
    return {port for port in PORTS if host(source).run("python3 -c %s %s %s %s", KNOCK, underlay(target), str(port), folder).rc == 0}


def signed(name: str, authority: str, usages: str, last_day: str = "20990101") -> str:
    """Return the directory of a new certificate on host1, the CA host."""
    settings = (
        "[ca]\ndefault_ca=own\n[own]\ndatabase=index\nnew_certs_dir=.\nrand_serial=yes\ndefault_md=sha256\npolicy=names\n"
        f"x509_extensions=uses\n[names]\ncommonName=supplied\n[uses]\nextendedKeyUsage={usages}\n"
    )
    signer = f"-cert {authority}/cert.pem -keyfile {authority}/key.pem" if authority else "-selfsign -keyfile key.pem"
    host("host1").check_output(
        f"mkdir -p /tmp/{name} && cd /tmp/{name} && : > index && echo %s > settings && openssl req -new -newkey ec -pkeyopt "
        f"ec_paramgen_curve:P-256 -nodes -subj /CN=host1 -keyout key.pem -out request && openssl ca -batch -config settings {signer} "
        f"-startdate 20200101000000Z -enddate {last_day}000000Z -in request -out cert.pem",
        settings,
    )
    return f"/tmp/{name}"


def stolen() -> str:
    """Return the directory in which host5, which is not a central host, has the certificate and key of the chassis host3."""
    source, target = (f"/proc/{first_process(name)}/root" for name in ("host3", "host5"))
    shutil.copytree(f"{source}/etc/ovn/pki/chassis/current", f"{target}/tmp/stolen", dirs_exist_ok=True)
    return "/tmp/stolen"


def sessions() -> list[str]:
    """The connections of the ovn-controllers."""
    return [host(name).check_output("ss -Htnp state established dport 6642 | awk '/ovn-controller/ { print $3, $4 }'") for name in CHASSIS]


def test_every_port_rejects_plain_tcp_and_invalid_certificates() -> None:
    central = "/etc/overlay-ovn/authorities/central/current"
    assert opens("host1", signed("right", central, "clientAuth")) == set(PORTS)
    assert not opens("host1", "-")
    assert not opens("host1", signed("foreign", "", "clientAuth"))
    assert not opens("host1", signed("ended", central, "clientAuth", "20210101"))
    assert not opens("host1", signed("server", central, "serverAuth"))


@pytest.mark.parametrize("meanwhile", ["true", "systemctl start nftables", "systemctl reload nftables", "systemctl stop nftables"])
def test_a_chassis_certificate_opens_only_the_chassis_port(meanwhile: str) -> None:
    """The host's own firewall flushes all rules."""
    host("host2").check_output(meanwhile)
    assert opens("host5", stolen()) == {6642}


def test_site_repairs_a_flushed_or_edited_firewall() -> None:
    host("host1").check_output("nft flush chain inet overlay_ovn_central input")
    host("host2").check_output("nft insert rule inet overlay_ovn_central central accept")
    assert 16642 in opens("host5", stolen())
    assert changed(THREE.checks_and_runs("site.yml", *CENTRAL)) == {"host1", "host2"}
    assert opens("host5", stolen(), "host1") == opens("host5", stolen()) == {6642}


@pytest.mark.parametrize(
    "command", ["chassis-del host1", "set Chassis host1 other_config:mine=true", "chassis-add host9 geneve 198.18.0.99"]
)
def test_a_chassis_cannot_change_another_chassis(command: str) -> None:
    files = stolen()
    done = host("host5").run(
        f"ovn-sbctl --timeout=5 --no-leader-only -p {files}/key.pem -c {files}/cert.pem -C {files}/ca.pem "
        f"--db=ssl:198.18.0.12:6642 {command}"
    )
    assert done.rc != 0 and "RBAC rules" in done.stderr


def test_the_playbooks_may_remove_a_chassis() -> None:
    host("host1").check_output("ovn-sbctl --no-leader-only chassis-add host9 geneve 198.18.0.99")
    THREE.succeeds("decommission.yml", "-e", "ovn_hosts=host9", "-e", "ovn_decommission_confirm=true")
    assert {row["name"] for row in rows("ovn-sbctl", "chassis", "name")} == set(CHASSIS)


def test_certificates_are_replaced_and_sessions_stay() -> None:
    def keys() -> set[str]:
        return {line for name in CHASSIS for line in host(name).check_output("sha256sum /etc/ovn/pki/c*/current/key.pem").splitlines()}

    before, connected = keys(), sessions()
    assert changed(THREE.succeeds("rotate.yml", "--check")) == set(CHASSIS) and keys() == before
    with unnoticed("certificates are replaced"):
        THREE.succeeds("rotate.yml")
    assert not keys() & before and all(connected) and sessions() == connected


def test_ca_rotation_completes_after_an_interrupted_run() -> None:
    """One host fails after the others have started to trust the new CAs."""
    rotate, files = ("rotate.yml", "-e", "ovn_rotate=authorities"), stolen()
    host("host1").check_output(f"rm -rf /tmp/before && cp -rL {OWN} /tmp/before")
    Site(dead="host3").refuses("down: host3", *rotate)
    with unnoticed("authorities are replaced"):
        host("host3").check_output("touch /etc/ovn/pki/chassis/next")
        assert THREE.play(*rotate).rc != 0
        host("host3").check_output("rm /etc/ovn/pki/chassis/next")
        assert opens("host1", "/tmp/before") == opens("host3", OWN) == set(PORTS) and THREE.reaches_chassis()
        THREE.succeeds(*rotate)
    assert not opens("host5", files) and not any(opens("host1", "/tmp/before", name) for name in CHASSIS)
    assert not changed(THREE.succeeds("site.yml", *CENTRAL))


def test_a_user_provided_certificate_is_installed_and_its_expiry_is_reported() -> None:
    last_day = host("host1").check_output("date -d '20 days' +%Y%m%d")
    folder = signed("own", "/etc/overlay-ovn/authorities/chassis/current", "clientAuth", last_day)
    given = {"ovn_pki_files": {"chassis": {"certificate": f"{folder}/cert.pem", "private_key": f"{folder}/key.pem"}}}
    THREE.succeeds("site.yml", *CENTRAL, "--limit", "host1", "-e", json.dumps(given))
    host("host1").check_output("nft flush ruleset")
    shutil.copytree(f"/proc/{first_process('host1')}/root/etc/ovn/pki/chassis/current", f"/proc/{first_process('host5')}/root{OWN}")
    told = Site(clients=["host5"]).play("status.yml")
    host("host5").check_output("rm -r /etc/ovn/pki/central")
    assert "host host5: the central certificate expires on" in told.text
    assert told.rc != 0 and "host host1: the chassis certificate expires on" in told.text and "firewall.nft are not loaded" in told.text
    assert changed(THREE.succeeds("site.yml", *CENTRAL)) == {"host1"}
