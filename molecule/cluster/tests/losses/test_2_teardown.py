# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nothing is left after playbooks/teardown.yml, and from nothing three hosts become a cluster."""

from __future__ import annotations

from conftest import CENTRAL, FILES, THREE, Site, changed
from lab import CHASSIS, comes_true, host, rows, underlay

AUTHORITIES, OWN = "/etc/overlay-ovn/authorities", "/etc/ovn/pki/central/current"


def test_all_databases_are_taken_away() -> None:
    Site(tls=False).succeeds(
        "teardown.yml", "-e", "ovn_teardown_confirm=true", "-e", "ovn_teardown_central=true", "-e", "ovn_networks_force=true"
    )
    for name in CHASSIS:
        assert not host(name).service("ovn-ovsdb-server-nb").is_running and host(name).run(f"ls {FILES}").rc != 0


def test_three_hosts_become_a_cluster_from_nothing() -> None:
    """On one the packages have started databases of their own."""
    host("host2").check_output("systemctl start ovn-central")
    Site(dead="host3").refuses("no reachable host has the CA certificates", "site.yml", *CENTRAL)
    THREE.converges(*CENTRAL)


def test_a_backup_comes_back_on_hosts_that_have_nothing() -> None:
    host("host2").check_output("ovn-nbctl --no-leader-only ls-add kept")
    before = rows("ovn-nbctl", "logical_switch", "_uuid", "name")
    THREE.succeeds("backup.yml")
    THREE.succeeds("teardown.yml", "-e", "ovn_teardown_confirm=true", "-e", "ovn_teardown_central=true")
    THREE.succeeds("central_restore.yml", "-e", "ovn_restore_backup=last", "-e", "ovn_central_confirm=true")
    assert comes_true(THREE.is_whole) and rows("ovn-nbctl", "logical_switch", "_uuid", "name") == before


def test_the_users_own_authorities_sign_on_another_host() -> None:
    """Also for a host that only runs tasks."""
    site, own = Site(clients=["host5"]), ("-e", "ovn_pki_host=outside")
    for name in ("central", "chassis"):
        host("outside").check_output(
            f"mkdir -p {AUTHORITIES}/{name} && cd {AUTHORITIES}/{name} && "
            f"openssl req -x509 -newkey rsa:2048 -nodes -days 3000 -subj /CN=own-{name} -keyout key.pem -out cert.pem"
        )
    site.checks_and_runs("site.yml", *CENTRAL, *own)
    site.checks_and_runs("rotate.yml", "-e", "ovn_rotate=authorities", *own)
    assert not changed(site.succeeds("site.yml", *CENTRAL, *own))
    for name in CHASSIS:
        assert host(name).run(f"ls {AUTHORITIES}/central").rc != 0
        assert host(name).check_output(f"openssl x509 -noout -issuer -in {OWN}/cert.pem").endswith("own-central")
        host("host5").check_output(
            f"ovsdb-client -p {OWN}/key.pem -c {OWN}/cert.pem -C {OWN}/authority.pem list-dbs ssl:{underlay(name)}:6641"
        )
