# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parse the output of ovn-trace(8). No I/O."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from itertools import groupby

from ..model.meters import NEVER_REFILLED

LOCALNET = "localnet"
DETAILS, SUMMARY = "# Detailed trace.\n", "# Summary trace.\n"
# Port types that lead to the next logical switch or router.
BETWEEN = ("patch", "l3gateway")
# Packets that OVN generates itself: ARP and ND requests, their replies, and reject responses.
SOLICITATIONS = frozenset(("arp", "nd_ns"))
REFUSALS = frozenset(("icmp4", "icmp6", "tcp_reset", "sctp_abort"))
REFUSAL = re.compile(rf"\n *(?:{'|'.join(REFUSALS)})\n")
GENERATED = SOLICITATIONS | REFUSALS | {"nd_na"}
OUTPUT = re.compile(r'/\* output to "(?P<port>.*)", type "(?P<kind>\w*)" \*/')
# " 6. ls_out_acl_eval (northd.c:7027): reg0[7] == 1 && (tcp), priority 1300, uuid a58ff6a5", or with "no match (implicit drop)".
FLOW = re.compile(r"^ *\d+\. (?P<stage>\w+)(?: \(\S+\))?: (?P<match>.*?)(?:, priority (?P<priority>\d+), uuid \w+)?$", re.MULTILINE)
RULES = re.compile(r"ls_(in|out)_acl(_after_lb)?(_eval)?")
# The pipeline stages that apply user configuration.
DECIDING = re.compile(rf"{RULES.pattern}|ls_in_lb|lr_(in|out)_(ip_routing|policy|[sd]nat)")
# A meter that is never refilled drops packets (model/meters.py), although ovn-trace continues.
EMPTY_METER = f"set_meter({NEVER_REFILLED['rate']}, {NEVER_REFILLED['burst']});"
SKIP_UNSNAT = ("lr_in_unsnat", 120)
ON_THE_WAY = re.compile(r'^ingress\(dp="([^"]*)"', re.MULTILINE)
PIPELINE = re.compile(r'\n *(?:in|e)gress\(dp=.*port="(.*)"\)')
CHANGED = re.compile(r"ct_[sd]nat\w*\(ip|ct_lb\w*\(backends=")
HIDDEN = re.compile(r"^\s*ct_snat\w*\(ip[46]\.src=(?P<address>[^)]+)\)", re.MULTILINE)
TRANSLATED = re.compile(r"ct_dnat\w*\(ip[46]\.dst=([^)]+)\)|ct_lb\w*\(backends=([^;)]+)")
# The alternatives among which ovn-trace picks at random: ECMP members and load balancer backends.
CHOICES = re.compile(r"(?:= select\((?:values=\()?|ct_lb\w*\(backends=)([^;)]+)")
NEXT_HOP = re.compile(r"^ *(?:xx)?reg0 = (?:ip[46]\.dst|([\da-f]*[.:][\da-f.:]+));", re.MULTILINE)
RESOLVED = re.compile(r"lr_in_arp_resolve .*reg0 == ([\da-f.:]+)")
LEARNED = re.compile(r'/\* MAC binding to (?s:.*?)egress\(.*outport="(?P<port>[^"]*)"')
ASKING = re.compile(r'lr_in_arp_request .*\n *(?:arp|nd_ns) \{(?s:.*?)egress\(.*outport="(?P<port>[^"]*)"')


@dataclass(frozen=True)
class Flow:
    """A logical flow: its stage of the pipeline, what it matches, and its priority."""

    stage: str
    match: str
    priority: int

    def __str__(self) -> str:
        return f"{self.stage}, priority {self.priority}: {self.match}"


@dataclass(frozen=True)
class Pipeline:
    """The ingress or egress pipeline of a port, and whether it looks up or commits the connection in the port's conntrack zone."""

    port: str
    is_tracked: bool
    is_committed: bool
    details: str = field(default="", compare=False, repr=False)

    @property
    def acls(self) -> list[Flow]:
        """The ACL flows of this pipeline, one for each tier."""
        return [flow for flow in _way(self.details).flows if RULES.fullmatch(flow.stage)]


@dataclass(frozen=True)
class Solicitation:
    """An ARP or ND request that a router sends on C(port). C(so_far) is the trace up to the request."""

    port: str
    so_far: Trace


@dataclass(frozen=True)
class Trace:
    """The path of one packet.

    C(outputs) are the output ports with their types, C(last) is the last flow that matched, and C(acl) the last ACL flow.
    C(is_changed) is true after NAT; C(source) is the address after SNAT, and C(targets) are the possible results of the last DNAT, as
    ADDRESS or ADDRESS:PORT. C(path) has the UUIDs of the switches and routers, and C(flows) the flows that come from user configuration.
    C(next_hop) is the gateway of the last route, if it has one, and C(resolved) the last address whose MAC address a router looked up.
    """

    outputs: tuple[tuple[str, str], ...]
    last: Flow | None
    acl: Flow | None
    is_changed: bool
    source: str | None = None
    targets: tuple[str, ...] = ()
    path: tuple[str, ...] = ()
    flows: tuple[Flow, ...] = ()
    solicitation: Solicitation | None = None
    next_hop: str = ""
    resolved: str = ""
    # Only the ARP or ND request was traced to the uplink, so the trace does not show SNAT.
    ends_before_snat: bool = False
    pipelines: tuple[Pipeline, ...] = ()
    # The last ARP or ND request that was not needed, because the router has learned the MAC address.
    learned: Solicitation | None = None
    # A load balancer on a NAT source address kept a router from reversing SNAT.
    skips_unsnat: bool = False
    # SNAT and DNAT share a conntrack zone, as they do by default before OVN 23.06.
    has_common_zone: bool = False
    # A meter drops the packet, which no port receives.
    is_metered: bool = False

    def then(self, rest: Trace) -> Trace:
        """Return this trace continued by C(rest)."""
        return replace(
            rest,
            path=self.path + rest.path,
            flows=self.flows + rest.flows,
            is_changed=self.is_changed or rest.is_changed,
            source=self.source or rest.source,
            targets=rest.targets or self.targets,
            resolved=rest.resolved or self.resolved,
            pipelines=self.pipelines + rest.pipelines,
        )


def odds(text: str) -> int:
    """Return N such that ovn-trace makes the random choices of this output once in N runs."""
    return math.prod(choices.count(",") + 1 for choices in CHOICES.findall(text.partition(SUMMARY)[0]))


def read_trace(text: str) -> Trace:
    """Parse the output of C(--detailed --summary). Raises ValueError if it is an error message."""
    heading, found, rest = text.partition(DETAILS)
    if not (heading.startswith("# ") and found):
        raise ValueError(" ".join(text.split()) or "no output")
    details, _heading, summary = rest.partition(SUMMARY)
    details = REFUSAL.split(details, 1)[0]  # the rest of the trace follows the reject response
    # In OVN 23.03 the trace ends where ovn-controller buffers the packet to resolve the next hop's MAC address.
    delivered = tuple(_outputs(summary))
    outputs = delivered or tuple((port, kind) for port, kind in _outputs(summary, SOLICITATIONS) if kind == LOCALNET)
    if not outputs and EMPTY_METER in details:
        return replace(_way(details.partition(EMPTY_METER)[0]), is_metered=True)
    asking = None if outputs else ASKING.search(details)
    solicitation = Solicitation(asking["port"], _way(details[: asking.start()])) if asking else None
    learned = [Solicitation(each["port"], _way(details[: each.start()])) for each in LEARNED.finditer(details)]
    return replace(
        _way(details),
        outputs=outputs,
        solicitation=solicitation,
        learned=learned[-1] if learned else None,
        ends_before_snat=bool(outputs) and not delivered,
    )


def _way(details: str) -> Trace:
    flows = [Flow(stage, match, int(priority or 0)) for stage, match, priority in FLOW.findall(details)]
    rules = [flow for flow in flows if RULES.fullmatch(flow.stage)]
    hidden, translated = HIDDEN.search(details), TRANSLATED.findall(details)
    parts = PIPELINE.split(f"\n{details}")
    return Trace(
        (),
        flows[-1] if flows else None,
        rules[-1] if rules else None,
        bool(CHANGED.search(details)),
        source=hidden["address"] if hidden else None,
        targets=tuple("".join(translated[-1]).split(",")) if translated else (),
        next_hop=["", *NEXT_HOP.findall(details)][-1],
        resolved=["", *RESOLVED.findall(details)][-1],
        skips_unsnat=any((flow.stage, flow.priority) == SKIP_UNSNAT for flow in flows),
        has_common_zone="_in_czone" in details,
        path=tuple(name for name, _same in groupby(ON_THE_WAY.findall(details))),
        pipelines=tuple(
            Pipeline(port, "ct_next" in text or "ct_lb" in text, "ct_commit" in text or "(backends=" in text, text)
            for port, text in zip(parts[1::2], parts[2::2])
        ),
        flows=tuple(flow for flow in flows if flow.priority > 1 and flow.match != "1" and DECIDING.fullmatch(flow.stage)),
    )


def _outputs(summary: str, followed: frozenset[str] = frozenset()) -> Iterator[tuple[str, str]]:
    """Yield the packet's output ports and their types. Packets that OVN generates are skipped unless their action is in C(followed)."""
    skipped_depth = None
    for line in summary.splitlines():
        depth = len(line) - len(line.lstrip())
        if skipped_depth is not None and depth > skipped_depth:
            continue
        skipped_depth = depth if line.endswith("{") and line.split()[0] in GENERATED - followed else None
        if line.strip() == EMPTY_METER:
            skipped_depth = depth - 1
        found = OUTPUT.search(line)
        if found and found["kind"] not in BETWEEN:
            yield found["port"], found["kind"]
