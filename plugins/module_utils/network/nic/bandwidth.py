# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The bandwidth that a NIC may use, as rules of its switch."""

from __future__ import annotations

import re

from ...model import northbound as nb
from ...model.rows import Row, row
from ..base.reading import Reading
from ..base.refs import Refs, nic_marks
from ..state.nic import PRIORITY, Bandwidth, Nic

PRIORITY_MOST = 32767
RATE = re.compile(r"([0-9]+)\s*([kKMGTPE]i?)?(bit)?")
POWERS = {"": 0, "k": 1, "m": 2, "g": 3, "t": 4, "p": 5, "e": 6}
RATE_MOST = 2**32 - 1


def read_bandwidth(reading: Reading) -> Bandwidth:
    most = reading.get("limits_max")
    for option in ("limits_ingress", "limits_egress"):
        if most and reading.get(option):
            reading.warn(option, f"{reading.get(option)!r} is overridden by limits_max, which limits both directions. Set only one of them.")
    priority = reading.get("limits_priority", PRIORITY)
    if not 0 <= priority <= PRIORITY_MOST:
        reading.fault("limits_priority", f"the priority {priority} is out of range (0 to {PRIORITY_MOST}).")
    return Bandwidth(_rate(reading, "limits_ingress", most), _rate(reading, "limits_egress", most), priority)


def _rate(reading: Reading, option: str, most: str | None) -> int | None:
    text = reading.get(option)
    if text is None and most is None:
        return None
    return reading.checked("limits_max" if most else option, kilobits, most or text)


def kilobits(text: str) -> int:
    """A rate such as 10Mbit (10 000 kbit/s) or 10Mibit (10 485); a plain number is bit/s. Raises ValueError."""
    match = RATE.fullmatch(str(text).strip())
    if not match:
        raise ValueError(f"{text!r} is not a bandwidth. Use a number and a unit (kbit, Mbit, Gbit, Kibit or Mibit), for example 10Mbit.")
    number, unit, _bit = match.groups(default="")
    base = 1024 if unit.endswith("i") else 1000
    rate = int(number) * base ** POWERS[unit[:1].lower()] // 1000
    if not 1 <= rate <= RATE_MOST:
        raise ValueError(f"the bandwidth {text!r} is out of range (1kbit to {RATE_MOST}kbit).")
    return rate


def limit_rows(nic: Nic, refs: Refs) -> list[Row]:
    bandwidth = nic.bandwidth
    wanted = [("to-lport", f'outport == "{nic.port}"', bandwidth.ingress), ("from-lport", f'inport == "{nic.port}"', bandwidth.egress)]
    return [
        row(nb.QOS, (direction, bandwidth.priority, match), {
            "bandwidth": {"rate": rate},
            "external_ids": nic_marks(nic.names, nic.port),
        }, parent=refs.internal_switch)
        for direction, match, rate in wanted if rate is not None
    ]
