# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The udp_flush module: delete tracked UDP connections of a chassis, once its datapath has the new translations."""

from __future__ import annotations

import socket
from contextlib import suppress
from itertools import product
from pathlib import Path
from typing import Any

from ...arguments import OPEN_VSWITCH_CONNECTION
from ...connect import Connection
from ...errors import InvalidInput, OvnError, Refused
from ...health.daemons import find_daemon
from ...host.chassis.release import release
from ...network.base import forms
from ...network.base.ports import HIGHEST
from ...network.base.reading import Reading
from ...ovsdb.transport import RpcError
from ...ovsdb.watch import watch_until

RUN_FOLDER = Path("/var/run/openvswitch")
# Earlier releases ignore a partial tuple, and delete every tracked connection of the host.
PARTIAL_TUPLES = (3, 1)
# The field that each address option selects in the original and in the reply direction.
DIRECTIONS = ({"source": "src", "destination": "dst"}, {"target": "src", "nat_source": "dst"})
ADDRESSES = [option for direction in DIRECTIONS for option in direction]
ARGUMENTS = {
    **OPEN_VSWITCH_CONNECTION,
    "streams": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {**{each: {"type": "str"} for each in ADDRESSES}, "port": {"type": "int"}},
    },
    "nb_cfg": {"type": "int", "default": 0},
    "wait_timeout": {"type": "int", "default": 30},
}


def run_udp_flush(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Return the module's result. The network change is already committed, so a chassis that cannot flush causes only a warning."""
    reading = Reading(params)
    filters = [_tuples(stream) for stream in reading.each("streams")]
    if reading.faults:
        raise InvalidInput(reading.faults)
    try:
        if filters and not check_mode:
            _flush(filters, params)
    except (OSError, RpcError, OvnError) as exc:
        reason = (exc.reason if isinstance(exc, OvnError) else str(exc)).strip().rstrip(".")
        return {
            "changed": False,
            "warnings": [
                f"Cannot delete the outdated UDP connections on {socket.gethostname()}: {reason}. Running UDP streams can keep their old target or "
                "source address until the client uses a new socket."
            ],
        }
    return {"changed": False}


def _tuples(stream: Reading) -> list[str]:
    """Return the arguments of dpctl/flush-conntrack for one item of the option streams."""
    given = {
        option: address
        for option in ADDRESSES
        if stream.get(option) and (address := stream.checked(option, forms.address, stream.get(option)))
    }
    # Open vSwitch treats a missing or unspecified address as a wildcard.
    if len({each.version for each in given.values()}) != 1 or any(each.is_unspecified for each in given.values()):
        stream.fault("", f"set at least one of {', '.join(ADDRESSES)}, and use host addresses of one IP version.")
    original, reply = (
        [f"ct_{'nw' if given[option].version == 4 else 'ipv6'}_{end}={given[option]}" for option, end in each.items() if option in given]
        for each in DIRECTIONS
    )
    if stream.get("port") is not None:
        original.append(f"ct_tp_dst={stream.checked('port', forms.within, stream.get('port'), range(1, HIGHEST + 1))}")
    return [",".join(fields) for fields in ([f"ct_nw_proto={socket.IPPROTO_UDP:d}", *original], reply) if fields]


def _flush(filters: list[list[str]], params: dict[str, Any]) -> None:
    def is_applied(tables: dict[str, Any]) -> bool:
        return any(int(row.external_ids.get("ovn-nb-cfg", 0)) >= params["nb_cfg"] for row in tables["Bridge"])

    with Connection.of(params).open_vswitch() as session:
        if params["nb_cfg"] and not watch_until(session, {"Bridge": ["external_ids"]}, is_applied, params["wait_timeout"]):
            raise Refused(f"ovn-controller did not apply the change within {params['wait_timeout']} s.")
    folder = next(
        (Path(each.removeprefix("unix:")).parent for each in params["ovs_connection"] or () if each.startswith("unix:")), RUN_FOLDER
    )
    vswitchd = find_daemon(str(folder), "ovs-vswitchd", params["timeout"])
    if not vswitchd:
        raise Refused(f"{folder} has no control socket of ovs-vswitchd.")
    if release(vswitchd.version) < PARTIAL_TUPLES:
        raise Refused(f"this needs Open vSwitch 3.1 or later, but ovs-vswitchd {vswitchd.version} is running.")
    # A cached datapath flow would create the old entry again. The first round may have begun before the change.
    with suppress(RpcError):  # the command needs a single datapath
        for _round in range(2):
            vswitchd.ask("revalidator/wait")
    datapaths = vswitchd.ask("dpctl/dump-dps").split()
    for datapath, tuples in product(datapaths, filters):
        # Open vSwitch 3.1.0 cannot parse the name, which is needed only if there are several.
        vswitchd.ask("dpctl/flush-conntrack", *([datapath] if datapaths[1:] else []), *tuples)
