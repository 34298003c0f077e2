# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The additions of the features to the settings of the core roles."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..runtime.feature_classes import feature_classes
from .site import RoleSettings, Site


class Contributor(RoleSettings):
    """The part of a feature that the settings use. These methods are called even if the feature is off."""

    def chassis_options(self) -> dict[str, Any]:
        """Return options of the chassis module for this host."""
        return {}

    def bridge_options(self) -> dict[str, Any]:
        """Return options of the uplink module for the managed bridges of this host."""
        return {}

    def network_defaults(self) -> dict[str, Any]:
        """Return default options for every network."""
        return {}

    def network_options(self) -> dict[str, Any]:
        """Return options for the runs of the networks module in check mode."""
        return {}

    def needs_standby_gateways(self) -> bool:
        """Return whether this host asks for gateways that take over by themselves, unlike a cold standby."""
        return False

    def certificates(self) -> list[dict[str, Any]]:
        """Return the additional identities for which this host needs a certificate."""
        return []

    def northbound_clients(self) -> list[str]:
        """Return the hosts that connect to the northbound database. The site playbook includes them."""
        return []

    def database_endpoints(self) -> list[Any]:
        """Return the endpoints of the feature's own databases, each as a string or a list."""
        return []

    def firewall_refusal(self, blocking: Sequence[Mapping[str, str]], traffic: str) -> str:
        """Return the error for the firewalls that would certainly block new traffic, unless the inventory accepts or opens them."""
        return ""


def _contributors(site: Site) -> list[Contributor]:
    return [each(site) for each in feature_classes()]


def chassis_options(site: Site) -> dict[str, Any]:
    return {key: value for each in _contributors(site) for key, value in each.chassis_options().items()}


def bridge_options(site: Site) -> dict[str, Any]:
    return {key: value for each in _contributors(site) for key, value in each.bridge_options().items()}


def network_defaults(site: Site) -> dict[str, Any]:
    return {key: value for each in _contributors(site) for key, value in each.network_defaults().items()}


def network_options(site: Site) -> dict[str, Any]:
    return {key: value for each in _contributors(site) for key, value in each.network_options().items()}


def needs_standby_gateways(site: Site) -> bool:
    return any(each.needs_standby_gateways() for each in _contributors(site))


def certificates(site: Site) -> list[dict[str, Any]]:
    return [identity for each in _contributors(site) for identity in each.certificates()]


def northbound_clients(site: Site) -> list[str]:
    return [host for each in _contributors(site) for host in each.northbound_clients()]


def database_endpoints(site: Site) -> list[Any]:
    return [endpoint for each in _contributors(site) for endpoint in each.database_endpoints()]


def firewall_refusal(site: Site, blocking: Sequence[Mapping[str, str]], traffic: str) -> str:
    return "".join(each.firewall_refusal(blocking, traffic) for each in _contributors(site))
