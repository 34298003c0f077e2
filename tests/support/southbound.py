# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write the southbound rows that ovn-controller and ovn-northd would."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

if TYPE_CHECKING:
    from .cloud import Cloud
    from .servers import Server

HOSTS = {name: f"00000000-0000-4000-8000-00000000000{number}" for number, name in enumerate(("host1", "host2"))}
DATAPATH, GATEWAY, NIC = (f"00000000-0000-4000-9000-00000000000{number}" for number in range(3))


def fill(server: Server) -> None:
    encaps = {name: f"00000000-0000-4000-a000-00000000000{number}" for number, name in enumerate(HOSTS)}
    write(
        server,
        *(
            each
            for name, uuid in HOSTS.items()
            for each in (
                op.insert("Encap", encaps[name], {"type": "geneve", "ip": f"198.18.0.{uuid[-1]}", "chassis_name": name}),
                op.insert("Chassis", uuid, {"name": name, "encaps": ["uuid", encaps[name]]}),
            )
        ),
        op.insert("Datapath_Binding", DATAPATH, {"tunnel_key": 1}),
        *(
            op.insert(
                "Port_Binding",
                uuid,
                {
                    "logical_port": name,
                    "type": kind,
                    "datapath": ["uuid", DATAPATH],
                    "tunnel_key": key,
                    "chassis": ["uuid", HOSTS["host1"]],
                    "up": True,
                },
            )
            for key, (uuid, name, kind) in enumerate(((GATEWAY, "cr-outer", "chassisredirect"), (NIC, "c1", "")), start=1)
        ),
    )


def write(server: Server, *operations: dict) -> None:
    session = server.session()
    session.commit(list(operations))
    session.close()


def bind_ports(cloud: Cloud) -> None:
    """Register the chassis of all hosts and bind every port to h0, as ovn-controller would."""
    session = cloud.northd.southbound.session()
    names = {host: f"00000000-0000-4000-8000-00000000000{number}" for number, host in enumerate(cloud.hosts)}
    for number, (host, uuid) in enumerate(names.items()):
        encap = f"00000000-0000-4000-9000-00000000000{number}"
        session.commit(
            [
                op.insert("Encap", encap, {"type": "geneve", "ip": f"198.18.4.{number + 1}", "chassis_name": host}),
                op.insert("Chassis", uuid, {"name": host, "hostname": f"{host}.example", "encaps": ["uuid", encap]}),
            ]
        )
    session.commit([op.update("Port_Binding", [], {"chassis": ["uuid", names["h0"]], "up": True})])
    session.close()
