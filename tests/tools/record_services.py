# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write the records of host features with the code of a release from 0.4.0 on. record_release.py runs this with that release in PYTHONPATH.

The modules would change the packages, firewall and services of this machine, so this calls only the functions that write the records.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path
from unittest.mock import MagicMock, Mock

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers import restorer
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import central
from ansible_collections.overlay.ovn.plugins.module_utils.firewall import firewalld, firewalld_config
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import holds
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.dns_zone.settings import DnsZone

ZONE = {
    "name": "lab.example",
    "dns_nameservers": ["ns.example"],
    "records": [{"name": "www", "entries": [{"type": "A", "value": "198.18.0.80"}]}],
}


def main(output: Path) -> None:
    holds.RECORD = output / holds.RECORD.name
    holds._record(["openvswitch-switch", "ovn-host"])

    firewalld_config.RECORD = output / firewalld_config.RECORD.name
    zones = firewalld.parse_zones("work (active)\n  sources: 198.18.0.0/24\n")
    sources = dict.fromkeys(firewalld_config._rich_rules("198.18.0.12", ["6081/udp"]), "198.18.0.12")
    firewalld_config._record(firewalld_config._wanted(zones, sources, ["br1"]))

    site = MagicMock(db=Mock(credentials={}, northbound=["@NORTHBOUND@"]), resources=Mock(given=lambda _name: [ZONE]))
    (output / "zones.json").write_text(DnsZone(site).manifest["content"], encoding="utf-8")

    restorer.SYSTEMD = restorer.UNITS = restorer.PROGRAMS = output
    restorer.Restorer(Mock(write=Path.write_text), "docker", "After", "docker.service").install({"0-apps": ["--driver", "ovn"]}, ())

    with Connection.of({"nb_connection": [os.environ["OVN_NB_DB"]], "timeout": 30}).northbound() as session:
        if hasattr(central.Group, "router_port"):  # since 3.0.0
            # The uplink EDGE recovers while host3 is the active gateway, so host1 is held.
            for failures, active in (({("host1", "UPLINK"), ("host1", "EDGE")}, None), ({("host1", "UPLINK")}, "host3")):
                central._apply(session, [(group, group.desired(failures, active)) for group in central._read_groups(session)])
        else:
            central._apply(session, central._read_groups(session), {("host1", "UPLINK")})


if __name__ == "__main__":
    main(Path(sys.argv[1]))
