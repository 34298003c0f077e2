# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Internal filters of the bgp role. Each filter is documented in the YAML file of its name."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import asdict
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.bgp_keys import is_speaker
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.bgp.settings import speaker_settings
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.bgp.status import status_report
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


def _bgp_hosts(hostvars: Mapping[str, Mapping[str, Any]], hosts: Iterable[str]) -> list[str]:
    """Return the hosts that announce networks by BGP."""
    return [host for host in hosts if is_speaker(hostvars[host])]


def _bgp_settings(uplinks: list[Any], host: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of the bgp_speaker module, or a validation message in `errors`."""
    try:
        return {"errors": "", **asdict(speaker_settings(uplinks, host))}
    except InvalidInput as exc:
        return {"errors": str(exc)}


class FilterModule:
    """Filters for the bgp role."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return text_filters({"_bgp_hosts": _bgp_hosts, "_bgp_settings": _bgp_settings, "_bgp_status": status_report})
