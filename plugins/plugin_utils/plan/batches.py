# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read ovn_serial for the plays of the site playbook, whose `serial` keyword cannot read inventory variables."""

from __future__ import annotations

import re
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput

from ..settings.site import Site
from ..summary import journal

VARIABLE = "ovn_serial"


def batch_sizes(site: Site) -> list[str]:
    """Return the batch sizes, or an empty list if none are set. If the chassis disagree, the smallest first batch applies."""
    selected = set(site.hosts.selected)
    hosts = [host for host in site.hosts.chassis if host in selected]
    values = sorted({sizes for host in hosts if (sizes := _parse(site.hostvars[host].value(VARIABLE, "")))})
    smallest = min(values, key=lambda sizes: [_host_count(size, len(hosts)) for size in sizes], default=())
    if len(values) > 1:
        journal.warn(
            f"{VARIABLE} differs between the chassis, so this run uses the smallest value, {', '.join(smallest)}, for all of them."
        )
    return list(smallest)


def _parse(value: Any) -> tuple[str, ...]:
    """Return the sizes in a scalar, in a list, or in the text of a list that -e NAME=VALUE passes."""
    sizes = tuple(re.findall(r"""[^][\s,'"]+""", str(value)))
    if not all(re.fullmatch(r"-?\d+(%|\.\d+)?", size) for size in sizes):
        raise InvalidInput(
            [Fault(VARIABLE, f"{value!r} is not a batch size. Use a number of hosts, a percentage such as 20%, or a list of these.")]
        )
    # Like Ansible, round down the result of a division.
    return tuple(size.partition(".")[0] for size in sizes)


def _host_count(size: str, total: int) -> int:
    count = max(1, int(size[:-1]) * total // 100) if size.endswith("%") else int(size)
    return count if count > 0 else total
