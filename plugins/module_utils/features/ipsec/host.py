# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ipsec_host module: set up or remove tunnel encryption on one chassis."""

from __future__ import annotations

import json
import re
import shutil
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ...arguments import OPEN_VSWITCH
from ...errors import NotReached
from ...host.ovs.apply import host_database, reconcile_host
from ...model import open_vswitch as model
from ...model.edits import Merge
from ...model.rows import Want
from ...pki.openssl import own_files
from ...system import xfrm
from ...system.host_changes import Host, read
from . import credentials, services

ARGUMENTS = {
    **OPEN_VSWITCH,
    "state": {"type": "str", "choices": ["prepared", "present", "reloaded", "absent"], "default": "present"},
    "peers": {"type": "list", "elements": "str", "default": []},
}
# A local fact tells every playbook that the host uses IPsec, without an additional task.
FACT = Path("/etc/ansible/facts.d/ovn_ipsec.fact")
UNVERIFIED, VERIFIED = (json.dumps({"verified": value}) + "\n" for value in (False, True))


def run_ipsec_host(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the ipsec_host module and return its result."""
    host = Host(check_mode, params["timeout"])
    untested: list[str] = []
    with own_files(params["timeout"]):
        if params["state"] == "absent":
            _remove(host, params)
        elif params["state"] != "reloaded":
            _set_up(host, params)
            untested = _verify(host, params["peers"]) if params["state"] == "present" else []
        elif FACT.exists():
            _load_credentials(host, params)
    return {**host.result(), "peers_to_test": untested}


def _set_up(host: Host, params: dict[str, Any]) -> None:
    host.write(FACT, read(FACT) or UNVERIFIED)
    if params["state"] == "present":
        services.block_clear_text(host)
    else:
        services.allow_clear_text(host)
    # Check mode issues no certificate.
    if not host.check_mode or credentials.SOURCE.exists():
        _load_credentials(host, params)
    services.start_daemons(host)


def _verify(host: Host, peers: list[str]) -> list[str]:
    """Return the peers with which a new host's tunnels can be tested. Without C(peers), record that the host needs no further test.

    A key exchange does not prove that ESP packets arrive. Only a test that also runs on a peer can show that.
    """
    if read(FACT) == VERIFIED:
        return []
    if host.check_mode or not peers:
        host.write(FACT, VERIFIED)
        return []
    _wait_for_any_peer(peers, host.timeout)
    services.wait_for_monitor()
    return _wait_for_any_peer(peers, host.timeout)


def _wait_for_any_peer(peers: list[str], timeout: int) -> list[str]:
    """Return the peers to which encrypted packets were sent, as soon as there is one."""
    deadline = time.monotonic() + timeout
    while not (connected := sorted(set(peers) & set(+xfrm.packet_counts()[0]))):
        if time.monotonic() > deadline:
            raise NotReached(
                f"This host established no IPsec connection to another chassis within {timeout} s. Allow UDP ports 500 and 4500 and the "
                f"ESP protocol between the chassis, read journalctl -u {services.IKE}, and run the playbook again."
            )
        for peer in peers:
            xfrm.probe(peer)
        time.sleep(0.5)
    return connected


def _load_credentials(host: Host, params: dict[str, Any]) -> None:
    wanted = credentials.read_credentials(credentials.SOURCE, credentials.TARGET)
    if credentials.install(host, wanted.files) and services.is_active(services.IKE):
        host.run("ipsec", "rereadcacerts")
    _set_other_config(host, params, wanted.other_config)
    if credentials.delete_others(host, credentials.TARGET, wanted.files) and services.is_active(services.IKE):
        # Peers that authenticated with the retired CA must authenticate again.
        host.run("ipsec", "rereadcacerts")
        host.run("ipsec", "purgecerts")
        for connection in re.findall(r"(\S+\[\d+\]): ESTABLISHED", host.run("ipsec", "status")):
            host.run("ipsec", "stroke", "down-nb", connection, check=False)


def _set_other_config(host: Host, params: dict[str, Any], keys: Mapping[str, str | None]) -> None:
    want = Want([model.root({"other_config": Merge(dict(keys))})])
    with host_database(params) as session:
        host.diff += reconcile_host(session, lambda _database: want, owner=params["owner"], check_mode=host.check_mode).result()["diff"]


def _remove(host: Host, params: dict[str, Any]) -> None:
    services.allow_clear_text(host)
    services.remove_daemons(host)
    if FACT.exists():
        _set_other_config(host, params, dict.fromkeys(credentials.OVS_KEYS))
    credentials.delete_others(host, credentials.TARGET, ())
    if credentials.SOURCE.exists() and host.announce(f"Delete {credentials.SOURCE}."):
        shutil.rmtree(credentials.SOURCE)
    if FACT.exists() and host.announce(f"Delete {FACT}."):
        FACT.unlink()
