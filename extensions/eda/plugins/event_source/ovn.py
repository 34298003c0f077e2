# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Event-Driven Ansible source plugin for OVN."""

from __future__ import annotations

import asyncio
import itertools
import os
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

DOCUMENTATION = r"""
short_description: Receive events about OVN chassis, gateway failover, ports and configuration drift
description:
  - Monitors the OVN southbound database and, optionally, the northbound database. The state found at startup produces no events.
  - If the connection is lost, or the server is disconnected from its RAFT cluster or relay source, the plugin connects to the next endpoint
    and reports the changes that it missed.
  - Each event is a dictionary whose C(event) key holds one of the following types.
  - V(chassis_lost) and V(chassis_back) report that a chassis has unregistered or registered. C(chassis) is its name. To detect a host
    that crashes without unregistering, set O(heartbeat).
  - V(gateway_moved) reports a gateway failover. C(port) is the logical router port, and C(from) and C(to) are the old and new chassis.
  - V(port_up) and V(port_down) report a status change of the logical switch port named in C(port).
  - V(certificate_ends) is sent once when the TLS certificate of the southbound database expires within 30 days, even if that is already
    the case at startup. C(endpoint) is the server and C(ends) is the expiry date.
  - V(row_changed) reports that a northbound row of a managed network was added, modified or deleted outside this collection. C(row)
    identifies the row and C(whose) the resource that it belongs to. This event requires O(nb_connection).
options:
  sb_connection:
    description:
      - Endpoints of the southbound database, each V(ssl:HOST:PORT), V(tcp:HOST:PORT) or V(unix:PATH).
      - Defaults to the environment variable C(OVN_SB_DB).
    type: list
    elements: str
  nb_connection:
    description:
      - Endpoints of the northbound database. If omitted, the northbound database is not monitored.
      - After each burst of changes, the plugin reads all managed networks to detect drift.
    type: list
    elements: str
  heartbeat:
    description:
      - Interval in seconds between chassis liveness checks, for example V(60). Disabled by default. Requires O(nb_connection).
      - Each check increments C(nb_cfg) in the northbound database. The plugin writes nothing else.
      - A chassis that does not respond for a whole interval is reported as V(chassis_lost) with C(heartbeat=true), at most three
        intervals after it failed. If there are several chassis and none responds, the plugin assumes that the database is isolated and
        reports none of them.
    type: int
  ca_cert:
    description:
      - Path to the PEM CA certificate used to verify V(ssl:) endpoints. Defaults to the environment variable C(OVN_CA_CERT).
    type: path
  certificate:
    description:
      - Path to the PEM client certificate for V(ssl:) endpoints. Defaults to the environment variable C(OVN_CERTIFICATE).
    type: path
  private_key:
    description:
      - Path to the unencrypted private key of the client certificate. Defaults to the environment variable C(OVN_PRIVATE_KEY).
    type: path
  verify_host:
    description:
      - Whether to verify that the server certificate matches the host name or IP address of the endpoint.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: Monitor gateway failover
  hosts: all
  sources:
    - overlay.ovn.ovn:
        sb_connection: [tcp:198.18.0.11:6642]
  rules:
    - name: Print the old and new gateway chassis
      condition: event.event == "gateway_moved"
      action:
        debug:
          msg: "{{ event.port }} moved from {{ event.from }} to {{ event.to }}"
"""

# ansible-rulebook loads this file as a script, without the collection path.
sys.path.append(str(Path(os.path.abspath(__file__)).parents[7]))

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError  # noqa: E402
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.endpoint import Endpoint, Tls, parse_endpoints  # noqa: E402
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.transport import RpcError  # noqa: E402
from ansible_collections.overlay.ovn.plugins.plugin_utils.eda.events import Watch, require_current  # noqa: E402
from ansible_collections.overlay.ovn.plugins.plugin_utils.eda.heartbeat import HeartbeatMonitor, HeartbeatSender  # noqa: E402

NORTHBOUND, SOUTHBOUND = "OVN_Northbound", "OVN_Southbound"
# Seconds between checks for cancellation, and before reconnecting.
PATIENCE, PAUSE = 1, 2
# Number of polls between checks that the server still receives updates.
LOOKS = 10


async def main(queue: asyncio.Queue, args: dict[str, Any]) -> None:
    """Put events into the queue until this is cancelled."""
    ca_cert, certificate, key = (
        args.get(name) or os.environ.get(f"OVN_{name.upper()}") for name in ("ca_cert", "certificate", "private_key")
    )
    tls = Tls(ca_cert, certificate, key, verify_host=bool(args.get("verify_host", True)))
    southbound = _endpoints(args.get("sb_connection") or os.environ.get("OVN_SB_DB", ""), "sb_connection")
    watches: list[tuple[Callable, str, list[Endpoint]]] = [(Watch, SOUTHBOUND, southbound)]
    if period := int(args.get("heartbeat") or 0):
        if period < 0 or not args.get("nb_connection"):
            raise ValueError(
                f"heartbeat: {period} must be a positive number of seconds, and needs nb_connection. Set both, or omit heartbeat."
            )
        watches += [
            (partial(HeartbeatMonitor, period), SOUTHBOUND, southbound),
            (partial(HeartbeatSender, period), NORTHBOUND, _endpoints(args["nb_connection"], "nb_connection")),
        ]
    if args.get("nb_connection"):
        # Imported here because it needs more of ansible-core than the other event types do.
        from ansible_collections.overlay.ovn.plugins.plugin_utils.eda.changed_rows import ChangedRows

        watches.append((ChangedRows, NORTHBOUND, _endpoints(args["nb_connection"], "nb_connection")))
    await asyncio.gather(*(follow(queue, kind, database, endpoints, tls) for kind, database, endpoints in watches))


def _endpoints(given: str | list[str], option: str) -> list[Endpoint]:
    return parse_endpoints([given] if isinstance(given, str) else given, option)


async def follow(queue: asyncio.Queue, kind: Callable, database: str, endpoints: list[Endpoint], tls: Tls) -> None:
    """Queue the events of one database, moving to the next endpoint whenever a server fails."""
    known: dict | None = None
    for endpoint in itertools.cycle(endpoints):
        watch = None
        try:
            await asyncio.to_thread(require_current, endpoint, tls, database)
            watch = await asyncio.to_thread(kind, endpoint, tls, known)
            happened = watch.missed
            for look in itertools.count(1):
                for event in happened:
                    await queue.put(event)
                known = watch.facts
                if not happened and look % LOOKS == 0:
                    await asyncio.to_thread(require_current, endpoint, tls, database)
                happened = await asyncio.to_thread(watch.events, PATIENCE)
        except (OSError, RpcError, OvnError) as exc:
            print(f"overlay.ovn.ovn: {endpoint}: {exc}. Reconnecting.", file=sys.stderr)
            await asyncio.sleep(PAUSE)
        finally:
            if watch:
                watch.close()
