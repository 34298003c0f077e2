# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Events of a running OVN for rulebooks."""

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
short_description: Chassis, gateways and ports of OVN that come, go and move, and rows that others change
description:
  - Follows the southbound database of a running OVN. What is so when the rulebook starts is no event.
  - When the connection is lost, it connects again, to the next endpoint where there are several, and tells what has changed meanwhile.
  - An event is a dictionary. Its C(event) is V(chassis_lost) or V(chassis_back) with the C(chassis), V(gateway_moved) with the router's
    C(port), C(from) and C(to), or V(port_up) or V(port_down) with the C(port).
  - V(certificate_ends) has the C(endpoint), and when the certificate C(ends) that the southbound database shows. It is told once, 30 days
    before that, or when the rulebook starts later.
  - V(row_changed) has the C(row) of a network that somebody changed, removed or added by hand, and C(whose) it is. It needs
    O(nb_connection).
options:
  sb_connection:
    description:
      - Where the southbound database listens, one endpoint or several. C(OVN_SB_DB) of the environment stands in for it.
    type: list
    elements: str
  nb_connection:
    description:
      - Where the northbound database listens. Its networks are read whole when something has changed and writers have paused.
      - Not followed if this is not given.
    type: list
    elements: str
  heartbeat:
    description:
      - A chassis that dies stays in the database. With this all are asked once in so many seconds, 60 for one, by raising C(nb_cfg) in
        the northbound database, so it needs O(nb_connection). Nothing else is ever written.
      - One that has not answered for a whole period is V(chassis_lost), with C(heartbeat=true), after three periods at most. Where none
        of several answers, none is called lost.
    type: int
  ca_cert:
    description:
      - For V(ssl:) the certificate of the authority to trust. C(OVN_CA_CERT) stands in for it.
    type: path
  certificate:
    description:
      - For V(ssl:) the certificate to show. C(OVN_CERTIFICATE) stands in for it.
    type: path
  private_key:
    description:
      - The key of C(certificate). C(OVN_PRIVATE_KEY) stands in for it.
    type: path
  verify_host:
    description:
      - Whether the database's certificate must name its host.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: Gateways that move
  hosts: all
  sources:
    - overlay.ovn.ovn:
        sb_connection: [tcp:198.18.0.11:6642]
  rules:
    - name: Tell of it
      condition: event.event == "gateway_moved"
      action:
        debug:
          msg: "{{ event.port }} went from {{ event.from }} to {{ event.to }}"
"""

# Rulebooks load this file by itself, with nothing that says where collections are.
sys.path.append(str(Path(os.path.abspath(__file__)).parents[7]))

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError  # noqa: E402
from ansible_collections.overlay.ovn.plugins.module_utils.events import Watch, require_current  # noqa: E402
from ansible_collections.overlay.ovn.plugins.module_utils.heartbeat import Answers, Questions  # noqa: E402
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.endpoint import Endpoint, Tls, parse_endpoints  # noqa: E402
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb.transport import RpcError  # noqa: E402

# Seconds: between two looks at whether to go on, and before the next attempt to connect.
PATIENCE, PAUSE = 1, 2
# After how many looks the server is asked whether it still hears of its cluster.
LOOKS = 10


async def main(queue: asyncio.Queue, args: dict[str, Any]) -> None:
    """Put events into the queue until this is cancelled."""
    files = (args.get(name) or os.environ.get(f"OVN_{name.upper()}") for name in ("ca_cert", "certificate", "private_key"))
    tls = Tls(*files, verify_host=bool(args.get("verify_host", True)))
    southbound = _endpoints(args.get("sb_connection") or os.environ.get("OVN_SB_DB", ""), "sb_connection")
    watches: list[tuple[Callable, list[Endpoint]]] = [(Watch, southbound)]
    if period := int(args.get("heartbeat") or 0):
        if period < 0 or not args.get("nb_connection"):
            raise ValueError(f"heartbeat: {period} has to be a number of seconds, and needs nb_connection. Give both, or leave it out.")
        watches += [(partial(Answers, period), southbound), (partial(Questions, period), _endpoints(args["nb_connection"], "nb_connection"))]
    if args.get("nb_connection"):
        # It needs more of Ansible than the rest.
        from ansible_collections.overlay.ovn.plugins.module_utils.tasks.changed_rows import ChangedRows
        watches.append((ChangedRows, _endpoints(args["nb_connection"], "nb_connection")))
    await asyncio.gather(*(follow(queue, kind, endpoints, tls) for kind, endpoints in watches))


def _endpoints(given: str | list[str], option: str) -> list[Endpoint]:
    return parse_endpoints([given] if isinstance(given, str) else given, option)


async def follow(queue: asyncio.Queue, kind: Callable, endpoints: list[Endpoint], tls: Tls) -> None:
    """Connect to one endpoint after the other, and tell what happens there."""
    known: dict | None = None
    for endpoint in itertools.cycle(endpoints):
        watch = None
        try:
            await asyncio.to_thread(require_current, endpoint, tls)
            watch = await asyncio.to_thread(kind, endpoint, tls, known)
            happened = watch.missed
            for look in itertools.count(1):
                for event in happened:
                    await queue.put(event)
                known = watch.facts
                if not happened and look % LOOKS == 0:
                    await asyncio.to_thread(require_current, endpoint, tls)
                happened = await asyncio.to_thread(watch.events, PATIENCE)
        except (OSError, RpcError, OvnError) as exc:
            print(f"overlay.ovn.ovn: {endpoint}: {exc}. Connecting again.", file=sys.stderr)
            await asyncio.sleep(PAUSE)
        finally:
            if watch:
                watch.close()
