# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The network_backend module: drain an instance, or return it to its load balancers."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from ..apply import TaskOptions, Waiting, after_writing
from ..arguments import NORTHBOUND, SOUTHBOUND, merge
from ..connect import Connection
from ..errors import HalfDone, InvalidInput, NotReached, OutcomeUnknown, first_few
from ..health.dead_backends import OFFLINE, ONLINE, read_backends
from ..network.document.compiler import Compiled, DocumentChange
from ..network.listener.drain import Drain, Key, can_drain
from ..network.state.document import Document
from ..system.progress import PROGRESS
from .document.assumed_resources import assumed_change, only_lacks_references
from .document.change import run_change
from .document.unprobed_backends import POLL, drop_unprobed
from .gateway.chassis_wait import await_chassis, probe_chassis

ARGUMENTS = merge(
    {
        "network": {"type": "str", "required": True},
        "instance": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["active", "drained"], "required": True},
        "force": {"type": "bool", "default": False},
        "wait_online": {"type": "bool", "default": True},
        "wait": {"type": "str", "choices": ["none", "sb", "hv"], "default": "hv"},
        "wait_timeout": {"type": "int", "default": 180},
        "sb_connection": SOUTHBOUND["sb_connection"],
    },
    NORTHBOUND,
)


def run_network_backend(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    options = TaskOptions.of(params, check_mode)
    drain = Drain(params["network"], params["instance"], params["state"] == "drained")
    if drain.is_drained and not params["force"]:
        drain = replace(drain, statuses=_statuses(options.connection))
    try:
        result, compiled = _apply(options, drain)
    except InvalidInput as exc:
        if check_mode and only_lacks_references(exc):
            return {**assumed_change([], exc.faults), "load_balancers": [], "not_drained": []}
        raise
    result = _described(drain, compiled.document, result)
    if not drain.is_drained:
        result = drop_unprobed(options, compiled, result)
        if params["wait_online"] and not check_mode:
            with after_writing(result["changed"]):
                _wait_online(options, drain.instance, drain.probed(compiled.document))
    return result


def _apply(options: TaskOptions, drain: Drain) -> tuple[dict[str, Any], Compiled]:
    """Write the change and wait for it. A drain that would wait in vain fails before it is written."""
    connection, timeout = options.connection, options.waiting.timeout
    awaits_chassis = options.waiting.until == "hv" and not options.check_mode
    dead: set[str] = set()
    if awaits_chassis:
        options = replace(options, waiting=Waiting("sb", timeout))
        if drain.is_drained and run_change(replace(options, check_mode=True), DocumentChange(drain=drain))[0]["changed"]:
            dead = probe_chassis(connection, timeout)
            drain = drain if drain.statuses is None else replace(drain, statuses=_statuses(connection, dead))
    with _reporting_state(drain):
        result, compiled = run_change(options, DocumentChange(drain=drain))
        if awaits_chassis:
            with after_writing(result["changed"]):
                await_chassis(connection, timeout, dead)
    return result, compiled


@contextmanager
def _reporting_state(drain: Drain) -> Iterator[None]:
    """Add the state of the instance to an error that can follow the write."""
    try:
        yield
    except (NotReached, HalfDone, OutcomeUnknown) as exc:
        verb = "may be" if isinstance(exc, OutcomeUnknown) else "is"
        state = "drained until a task sets state: active" if drain.is_drained else "active"
        raise type(exc)(str(exc), f"Instance {drain.instance} {verb} {state}.") from exc


def _described(drain: Drain, document: Document, result: dict[str, Any]) -> dict[str, Any]:
    """Return the result with the load balancers that use the instance, and a warning if a drain leaves it in service."""
    vips = [(balancer.listen_address, vip) for balancer, vip in drain.vips(document)]
    kept = sorted({name for name, vip in vips if not can_drain(vip, document)})
    warnings = list(result.get("warnings", ()))
    if drain.is_drained and kept:
        warnings.append(
            f"Instance {drain.instance} still receives new connections from the load balancers {first_few(kept)}, because OVN does not "
            "check the health of all their ports. Set healthcheck: true on them. Draining needs OVN 22.03.2, or 23.03 for IPv6."
        )
    elif drain.is_drained and not vips:
        warnings.append(f"No load balancer of network {drain.network} uses instance {drain.instance}. Later ones will skip it.")
    return {
        **result,
        "load_balancers": sorted({name for name, vip in vips if can_drain(vip, document)}),
        "not_drained": kept,
        **({"warnings": warnings} if warnings else {}),
    }


def _statuses(connection: Connection, dead: Collection[str] = ()) -> dict[Key, str | None]:
    """Return the status of each backend. The last result of a port that is unbound or on a dead chassis is outdated."""
    with connection.southbound() as session:
        backends = read_backends(session, dead)
    return {key: OFFLINE if each.is_unbound or each.dead_chassis else each.status for key, each in backends.items()}


def _wait_online(options: TaskOptions, instance: str, backends: set[Key]) -> None:
    deadline = time.monotonic() + options.waiting.timeout
    PROGRESS.begin(f"waiting up to {options.waiting.timeout} s for the health checks of {instance}")
    while backends:
        statuses = _statuses(options.connection)
        backends = {key for key in backends if statuses.get(key) != ONLINE}
        if backends and time.monotonic() > deadline:
            names = first_few(sorted(f"{address} port {number}/{protocol}" for _port, address, number, protocol in backends))
            raise NotReached(
                f"Instance {instance} is active, but its health check did not succeed within {options.waiting.timeout} s ({names}). "
                "Start its service, or raise wait_timeout. If it does not serve all these ports, set wait_online: false."
            )
        time.sleep(POLL if backends else 0)
