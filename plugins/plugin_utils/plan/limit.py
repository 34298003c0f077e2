# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report the work that a site run with --limit leaves undone. Such a run changes the networks of all hosts, but configures only its own."""

from __future__ import annotations

import json
import shlex
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import ABSENT, PRESENT
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.places import desired_place, nic_hosts

from ..contract.registry import features
from ..settings.nics import Nics
from ..settings.site import Site
from ..summary import journal


def excluded_hosts(site: Site, selected: Collection[str]) -> list[str]:
    """Return the hosts of the site that --limit excludes. Evacuated hosts are omitted, because no run would update them."""
    if not site.variables.is_set("ansible_limit") or site.run.removing:
        return []
    others = {*selected, *site.stored.evacuated}
    return [host for host in site.hosts.certified if host not in others]


def report(nics: Nics, tags: Collection[str]) -> None:
    """Report the NICs and features that the planned network change does not cover."""
    site = nics.site
    if "networks" not in tags or not (excluded := excluded_hosts(site, site.hosts.selected)):
        return
    if "document" in site.stored.networks and (instances := sorted(set(_unfinished_instances(nics, set(excluded), "nics" in tags)))):
        journal.warn(
            f"This run does not attach, move or remove the NICs of {first_few(instances)}. "
            "Run the site playbook without --limit and --tags, or the instances playbook."
        )
    if unchecked := list(_unchecked_features(site, excluded)):
        journal.notice(
            f"Not checked, because --limit excludes their hosts: the settings of {'; '.join(unchecked)}. "
            "If you changed them, run the site playbook without --limit."
        )


def _unfinished_instances(nics: Nics, excluded: set[str], attaches: bool) -> Iterator[str]:
    """Yield the instances whose NICs are new, moved or deleted according to the northbound database, and whose hosts do not follow."""
    for each in nics.entries:
        place, hosts = nics.places.get(each["lsp"]), set(nic_hosts(each)) - set(nics.site.stored.evacuated)
        outside = not excluded.isdisjoint(hosts)
        arrives = each["state"] == PRESENT and place != desired_place(each) and hosts and (outside or not attaches)
        if arrives or each["state"] == ABSENT and place is not None and outside:
            yield each["named"]["instance"]


def _unchecked_features(site: Site, excluded: list[str]) -> Iterator[str]:
    """Yield the features that belong to the networks stage, each with its excluded hosts."""
    for feature in features(site):
        # The variables of an excluded host can depend on facts that were not gathered.
        with suppress(AnsibleError, InvalidInput, UndefinedError):
            if feature.is_selected(["networks"]) and (hosts := feature.hosts(excluded)):
                yield f"{feature.name} on {first_few(hosts)}"


def report_streams(site: Site, selected: Collection[str], stale_udp: Mapping[str, Any]) -> None:
    """Warn about the UDP streams on excluded chassis. A later run cannot move them, because it no longer sees the change."""
    chassis = set(site.hosts.chassis)
    if hosts := [host for host in excluded_hosts(site, selected) if host in chassis]:
        arguments = json.dumps({"streams": stale_udp["streams"]}, separators=(",", ":"))
        journal.warn(
            f"UDP streams that are running through {first_few(hosts)} keep their old target or NAT address, because --limit excludes "
            "these hosts. New connections are not affected. To move the streams, add your inventory options to this command: "
            f"ansible {shlex.quote(site.hosts.chassis_group)} --become -m overlay.ovn.udp_flush -a {shlex.quote(arguments)}"
        )
