# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the roles last read from the OVN databases."""

from __future__ import annotations

from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.uplinks import gateway_members

from .. import run_state
from .hosts import Hosts


class Stored:
    """The stored configuration and the gateway memberships. Each value is empty if it was not read."""

    def __init__(self, hosts: Hosts) -> None:
        self._hosts = hosts

    @cached_property
    def networks(self) -> dict[str, Any]:
        """A result of the networks_info module. It lists all NICs, so use it only in tasks that run once."""
        return run_state.load(self._key("networks"), {})

    @property
    def document(self) -> dict[str, Any]:
        return self.networks.get("document", {})

    @cached_property
    def membership(self) -> dict[str, Any]:
        """A result of the chassis_membership_info module."""
        return run_state.load(self._key("membership"), {})

    @cached_property
    def evacuated(self) -> list[str]:
        """The inventory hosts that are evacuated."""
        return run_state.load(self._key("evacuated"), [])

    @property
    def gateway_chassis(self) -> list[str]:
        return gateway_members(self.membership)

    def save_networks(self, result: dict[str, Any]) -> None:
        self.networks = result
        run_state.save(self._key("networks"), result)

    def save_membership(self, result: dict[str, Any]) -> None:
        names = result.get("evacuated")
        self.membership, self.evacuated = result, [host for host, name in self._hosts.system_ids.items() if name in names] if names else []
        run_state.save(self._key("membership"), result)
        run_state.save(self._key("evacuated"), self.evacuated)

    def _key(self, name: str) -> str:
        return f"run/stored-{name}-{''.join(self._hosts.central[:1])}"
