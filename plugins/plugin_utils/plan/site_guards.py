# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stop a run whose inventory or collection release does not fit the contents of the databases."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from ...module_utils.errors import UNTOUCHED, first_few
from ...module_utils.model import stored_format
from ..cluster.deployments import Report
from ..contract.step import PlanError
from ..inventory.missing_chassis import ChassisComparison
from ..settings.site import Site
from ..summary import journal

FORCE = "ovn_deployment_force"


def verify(site: Site, sources: Collection[Report], reports: Mapping[str, Report]) -> None:
    """Raise PlanError unless the user overrides it. `sources` describe the site's databases, and `reports` the inspected hosts."""
    if newer := next(filter(None, (each["contents"]["newer_format"] for each in sources)), ""):
        if not site.db.allows_downgrade:
            raise PlanError(f"{newer} {stored_format.REMEDY} {UNTOUCHED}")
        journal.warn(f"{newer} The run continues because ovn_allow_downgrade is set.")
    if sources and site.hosts.chassis:
        for problem, remedy, chassis in _inventory_problems(site, [each["contents"] for each in sources], reports):
            if not all(each["force"] for each in sources):
                raise PlanError(f"{problem} {remedy} To continue anyway, add -e {FORCE}=true. {UNTOUCHED}", chassis=chassis)
            journal.warn(f"{problem} The run continues because {FORCE} is set.")


def _inventory_problems(site: Site, contents: list[Report], reports: Mapping[str, Report]) -> Iterator[tuple[str, str, list[str]]]:
    """Yield each problem with its remedy and the missing chassis."""
    hosts = site.hosts
    own = site.on_chassis
    chassis = ChassisComparison(
        registered={name for each in contents for name in each["chassis"]},
        origins={origin: gateways for each in contents for origin, gateways in each["origins"].items()},
        listed=_listed(site, reports),
        origin=own.run.origin,
        ignored=own.run.prune_ignore,
    )
    replaces_only_host = hosts.central == hosts.chassis and len(hosts.chassis) == len(chassis.missing) == 1 and not chassis.known
    # A system ID that needs the facts of an unreachable host could be any of the registered ones.
    if replaces_only_host or not (chassis.known or all(site.hostvars[host].is_resolved("ovn_system_id") for host in hosts.chassis)):
        return
    if chassis.missing and not chassis.known and site.db.options_files:
        problem = f"The databases on {first_few(hosts.central)} serve only chassis that this inventory lacks: {first_few(chassis.missing)}."
        if chassis.is_second_inventory:
            journal.warn(f"{problem} The inventory shares these databases, because it has its own ovn_origin ({chassis.origin}).")
        else:
            yield (
                problem,
                (
                    f"If they belong to another site, correct the group {hosts.central_group}. If their hosts no longer exist, "
                    "run the decommission playbook for them first."
                ),
                chassis.missing,
            )
    if not hosts.group("ovn_gateways") and own.variables.optional("ovn_uplinks", own.variables.is_set("ovn_uplinks")):
        group = hosts.group_name("ovn_gateways")
        if vanished := chassis.vanished_gateways(hosts.is_empty("ovn_gateways")):
            yield (
                f"The group {group} has no hosts and the inventory lacks chassis {first_few(vanished)}, so every chassis would become a gateway.",
                f"Add the missing host again (in AWX, enable it), or list the new gateways in {group}.",
                vanished,
            )


def _listed(site: Site, reports: Mapping[str, Report]) -> set[str]:
    """Return the planned and current names and addresses of the inventory's chassis, and the hosts that the playbook removes."""
    current = [each for host in site.hosts.chassis if (each := reports.get(host, {}).get("chassis"))]
    return {
        *(value for each in site.hosts.identities for value in (each["system_id"], *each["encap_ips"])),
        *(value for each in current for value in (each["name"], *each["addresses"])),
        *(site.hosts.named if site.variables.flag("common_removes_hosts") else ()),
    }
