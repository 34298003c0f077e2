# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the user's input and of the hosts that the upgrade planner runs before the first step. No I/O."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import yaml

from ...module_utils.errors import Fault, first_few
from ...module_utils.pki.info import CA_RECOVERY
from ..reports.health.catalog import CHECKS
from ..reports.health.hosts import is_low

PLAY_KEYWORDS = ("hosts", "import_playbook", "ansible.builtin.import_playbook")
# A disk that the status playbook reports as low blocks an upgrade if it also has less than this many bytes free.
MINIMUM_FREE = 256 << 20


def task_file_errors(path: str, content: str) -> Iterator[Fault]:
    """Yield an error unless the content is a YAML list of tasks. Tags such as !vault are not evaluated."""
    try:
        root = yaml.compose(str(content), yaml.SafeLoader)
    except yaml.YAMLError as exc:
        yield Fault("ovn_upgrade_tasks", f"the file {path} is not valid YAML. Correct this error: {' '.join(str(exc).split())}")
        return
    if not isinstance(root, yaml.SequenceNode) or not all(isinstance(task, yaml.MappingNode) for task in root.value):
        yield Fault(
            "ovn_upgrade_tasks", f"the file {path} does not contain a list of tasks. Write it like the tasks/main.yml file of a role."
        )
    elif any(key.value in PLAY_KEYWORDS for task in root.value for key, _value in task.value):
        yield Fault(
            "ovn_upgrade_tasks",
            f"the file {path} is a playbook, but a task file is required. Keep only the list of tasks, without the play.",
        )


def evacuation_errors(membership: Mapping[str, Any], groups: Iterable[str], router_ports: Iterable[str]) -> Iterator[Fault]:
    """Yield an error for each additional HA chassis group or router port to evacuate that has no gateway chassis."""
    ports = {each["port"].removeprefix("cr-") for each in membership["gateways"] if each["port"].startswith("cr-")}
    assigned = {name for each in membership["chassis"] for name in (*each["member_of"], *each["left"])}
    known_groups = {each["group"] for each in membership["gateways"] if each["group"]} | (assigned - ports)
    for variable, kind, names, known in (
        ("ovn_evacuate_ha_chassis_groups", "HA chassis group", groups, known_groups),
        ("ovn_evacuate_router_ports", "router port", router_ports, ports),
    ):
        for name in sorted(set(names) - known):
            yield Fault(
                variable,
                f"there is no {kind} {name!r} with gateway chassis (known: {first_few(sorted(known), 20) or 'none'}). "
                "Correct the name, or remove it from the list.",
            )


def disk_errors(host: str, disks: Iterable[dict[str, Any]]) -> Iterator[Fault]:
    """Yield an error for each file system that is too full for the packages and the backup."""
    for disk in disks:
        if is_low(disk) and disk["free"] < MINIMUM_FREE:
            yield Fault(
                host, f"the file system of {disk['path']} has only {disk['free'] >> 20} MiB free. Free at least {MINIMUM_FREE >> 20} MiB."
            )


def certificate_errors(host: str, certificates: Iterable[Mapping[str, Any]]) -> Iterator[Fault]:
    """Yield an error for each expired certificate. Open connections outlive a certificate, but a restarted daemon cannot reconnect."""
    for each in certificates:
        kind, remedy = (
            ("certificate", CHECKS["certificate-expired"].remedy) if each["kind"] == "certificate" else ("CA certificate", CA_RECOVERY)
        )
        if each["days"] < 0:
            yield Fault(host, f"the {each['name']} {kind} expired on {each['date']}, so restarted daemons could not reconnect. {remedy}")
