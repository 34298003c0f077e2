# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nothing is left after playbooks/teardown.yml, and from nothing three hosts become a cluster."""

from __future__ import annotations

from conftest import CENTRAL, FILES, THREE, Site
from lab import CHASSIS, host


def test_all_databases_are_taken_away() -> None:
    Site(tls=False).succeeds("teardown.yml", "-e", "ovn_teardown_central=true", "-e", "ovn_networks_force=true")
    for name in CHASSIS:
        assert not host(name).service("ovn-ovsdb-server-nb").is_running and host(name).run(f"ls {FILES}").rc != 0


def test_three_hosts_become_a_cluster_from_nothing() -> None:
    """On one the packages have started databases of their own."""
    host("host2").check_output("systemctl start ovn-central")
    Site(dead="host3").refuses("no other host knows the authorities", "site.yml", *CENTRAL)
    THREE.converges(*CENTRAL)
