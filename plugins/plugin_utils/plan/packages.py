# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Verify before any change that the hosts can install their packages, and name the repository that they lack."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, InvalidInput, first_few

from ..contract.registry import features
from ..contract.step import PlanError, Result, succeeded
from ..inventory.invocation import is_imported
from ..runtime import run_state
from ..runtime.survey import Check, checks
from ..settings import redhat
from ..settings.central import Central
from ..settings.distributions import LIBRARIES
from ..settings.host import Host
from ..settings.site import Site
from ..settings.uplinks import Uplinks
from ..summary import journal

PROBLEMS: run_state.Log[tuple[str, str]] = run_state.Log("run/package-problems")


def read_releases(host: Host, survey: Callable[[list[Check]], Result], enablerepo: Sequence[str] = ()) -> None:
    """Save which releases a host of the RHEL family has or can install, because its default packages depend on them."""
    if host.family == "RedHat" and host.manages_packages and not redhat.Releases.load(host.name):
        arguments = {"names": list(redhat.PATTERNS), "unless": redhat.ANY_OVN, "enablerepo": enablerepo}
        result = succeeded(survey(checks([arguments], "rpm_releases"))["checks"][0]["result"])
        redhat.Releases(result.get("installed", []), result.get("available", [])).save(host.name)


def needed(site: Site, hosts: Mapping[str, Collection[str]]) -> list[str]:
    """Return the packages that the task's host needs, given the hosts of each selected role."""
    roles: dict[str, Callable[[], list[str]]] = {
        "pki": lambda: ["openssl"],
        "central": lambda: Central(site).packages,
        "chassis": lambda: site.host.chassis_packages,
        "uplink": lambda: Uplinks(site).packages,
        **{each.name: each.packages for each in features(site)},
    }
    names = []
    for role, packages in roles.items():
        if site.host.name in hosts.get(role, ()):
            # The roles report invalid settings.
            with suppress(InvalidInput, UndefinedError):
                names += listed if isinstance(listed := packages(), list) else []
    return list(dict.fromkeys(names))


def installable(host: Host, names: Sequence[str]) -> list[Check]:
    """Return the check whose result problem() describes, unless the host installs nothing."""
    wanted = [{"names": names, "manager": host.distribution.package_manager}] if names and host.manages_packages else []
    return [{**check, "independent": True} for check in checks(wanted, "installable")]


def problem(host: Host, result: Mapping[str, Any]) -> str:
    """Return why a host cannot install its packages, with the remedy, or an empty string."""
    names = result.get("unavailable")
    sentences = [f"No enabled repository has {', '.join(names)}.", *_remedies(host, names)] if names else []
    return " ".join([*sentences, *result.get("msg", "").split()])


def _remedies(host: Host, names: Sequence[str]) -> Iterator[str]:
    distribution, major = host.facts.get("distribution"), host.facts.get("distribution_major_version")
    others = [name for name in names if name not in LIBRARIES]
    if distribution == "Ubuntu":
        yield "If the component universe is disabled, run `add-apt-repository --yes universe`."
    elif host.family == "RedHat" and any(name.startswith(("ovn", "openvswitch")) for name in others):
        command = (
            f"subscription-manager repos --enable fast-datapath-for-rhel-{major}-{host.facts.get('architecture')}-rpms"
            if distribution == "RedHat"
            else "dnf install --assumeyes centos-release-nfv-openvswitch"
        )
        yield f"To enable the repository of OVN and Open vSwitch, run `{command}`."
    elif host.family == "RedHat" and "nsd" in others:
        yield "NSD is in the EPEL repository, which the package epel-release enables."
    elif others:
        yield "Enable a repository that has them, or correct the package lists in the inventory."
    if len(others) < len(names):
        yield "To install the Python libraries from PyPI into a private directory, set ovn_pypi_libraries: true."
    # RDO has no release for later versions.
    if (
        host.family == "RedHat"
        and distribution != "RedHat"
        and major == "9"
        and any(name.startswith(("rdo-", *LIBRARIES)) for name in names)
    ):
        yield "To use RDO's packages of OVN and the libraries instead, run `dnf install --assumeyes centos-release-openstack-epoxy`."


def record(host: Host, result: Mapping[str, Any]) -> None:
    """Save the problem of one host for verify()."""
    if text := problem(host, result):
        run_state.append(PROBLEMS, (host.name, text))


def verify(site: Site) -> None:
    """Fail if a host cannot install its packages. In a dry run of the user's playbook, an earlier play may only have skipped a repository."""
    hosts: dict[str, list[str]] = {}
    for host, text in sorted(run_state.items(PROBLEMS)):
        hosts.setdefault(text, []).append(host)
    if not hosts:
        return
    message = " ".join(f"Cannot install the packages on {first_few(names)}. {text}" for text, names in hosts.items())
    if not (site.run.check_mode and is_imported(site.variables.value("playbook_dir", ""))):
        raise PlanError(f"{message} {UNTOUCHED}", hosts=sorted(host for names in hosts.values() for host in names))
    journal.warn(f"{message} A real run fails unless an earlier play corrects this.")
