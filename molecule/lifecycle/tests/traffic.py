# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send the test's own packets, independently of the collection."""

from __future__ import annotations

import os
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager

from connections import staying_open
from lab import Instance, comes_true, host, underlay
from loss import pinging
from site_model import FORWARD, MTU, ROUTER, Flow, Model

# The seconds between two pings of a flow. Faster pings would take a fifth of the machine on the userspace datapath.
PACE = 0.25
# The longest gap, in seconds, that does not count as an interruption.
GAP = 1.0


def _arrives(flow: Flow) -> bool:
    if flow.port:
        return host(flow.host).run(f"nc -z -w 2 {flow.address} {flow.port}").rc == 0
    return host(flow.host).run(f"ip netns exec {flow.netns} ping -nq -c 1 -i 0.5 -w 3 -M do -s {MTU - 28} {flow.address}").rc == 0


def wrong_flows(model: Model, powered_off: tuple[str, ...] = ()) -> list[Flow]:
    """Return the flows that are lost, or that arrive although they must not."""
    flows = model.flows()
    with ThreadPoolExecutor(len(flows)) as pool:
        results = pool.map(lambda flow: flow.host not in powered_off and _arrives(flow), flows)
    return [flow for flow, arrived in zip(flows, results) if arrived != flows[flow]]


def require_working(model: Model) -> None:
    for port in (80, 8080):
        host(model.guests["web"].host).run(
            f"systemd-run --collect --unit=web-{port} ip netns exec web busybox httpd -f -p {port} -h /var/www/lab"
        )
    assert comes_true(lambda: not wrong_flows(model), 150), wrong_flows(model)


def _connections(has_bridge: bool) -> list[tuple[tuple[str, str], tuple[str, str], str, int]]:
    """Return connections through a forward with an ACL, through a tunnel, through NAT, and through the managed bridge."""
    outside = ("outside", "")
    return [
        (outside, ("host1", "web"), FORWARD, 7000),
        (("host1", "a1"), ("host2", "a2"), "10.10.1.12", 7001),
        (("host1", "web"), outside, ROUTER, 7002),
        *([(("host3", "app"), outside, underlay("outside"), 7003)] if has_bridge else []),
    ]


@contextmanager
def undisturbed(before: Model, after: Model) -> Iterator[None]:
    """Fail if a connection breaks, or if the traffic does not work afterwards."""
    with ExitStack() as stack:
        for connection in _connections(before.managed_bridge and after.managed_bridge):
            stack.enter_context(staying_open(*connection))
        # Limits in seconds need an idle machine, which CI does not have.
        if os.environ.get("OVN_TEST_LONG"):
            stack.enter_context(_without_gaps(before, after))
        yield
    require_working(after)


@contextmanager
def _without_gaps(before: Model, after: Model) -> Iterator[None]:
    """Fail if pings of the instances that both models have in the same place are interrupted."""
    moved = {guest.address for name, guest in before.guests.items() if after.guests.get(name) != guest}
    flows = [flow for flow in before.flows() if flow in after.flows() and not flow.port and flow.address not in moved]
    with ExitStack() as stack:
        losses = [
            stack.enter_context(pinging(Instance(flow.netns, flow.host, "", flow.netns), {name: flow.address}, name, PACE))
            for flow in flows
            for name in [f"{flow.netns}-{flow.address}"]
        ]
        yield
    for loss in losses:
        loss.require_below(GAP)
