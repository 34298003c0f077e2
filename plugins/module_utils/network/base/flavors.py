# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The two ways to write an ACL: LXD's one group of ports, and Incus' five."""

from __future__ import annotations

from dataclasses import dataclass

PRIORITIES = {"allow": 300, "allow-stateless": 300, "reject": 400, "drop": 500}
# Users choose the priorities of their low-level rules to fit between these.
ORDINARY = {"ingress": PRIORITIES, "egress": {**PRIORITIES, "allow": 130, "allow-stateless": 130}}
# Where all is allowed by default, what is allowed explicitly goes before what is refused.
# Incus uses 500 and 300, which tie with the opposite action in PRIORITIES; OVN's choice is then undefined. Here the drop rule wins.
REVERSED = {"allow": 499, "allow-stateless": 499, "reject": 400, "drop": 301}


@dataclass(frozen=True)
class Variant:
    """A group that the rules of one direction are written for, and the precedence that they have there."""

    group: str
    priorities: dict[str, int]
    is_reversed: bool = False


class Lxd:
    """One group holds the rules and the ports."""

    # Whether an egress rule without conditions also blocks frames other than IP, such as ARP.
    blocks_all_frames = True

    def groups(self, base: str) -> list[str]:
        return [base]

    def everybody(self, base: str) -> str:
        """The group of all ports that have the ACL."""
        return base

    def joined(self, base: str, defaults: dict[str, str]) -> set[str]:
        """The groups of a port whose default actions, by direction, are these."""
        return {base}

    def variants(self, base: str, direction: str) -> list[Variant]:
        return [Variant(base, ORDINARY[direction])]


class Incus(Lxd):
    """Groups for each direction and each kind of default action, and one of all ports."""

    blocks_all_frames = False

    def groups(self, base: str) -> list[str]:
        variants = [each.group for direction in ("ingress", "egress") for each in self.variants(base, direction)]
        return [self.everybody(base), *variants]

    def everybody(self, base: str) -> str:
        return f"{base}_all"

    def joined(self, base: str, defaults: dict[str, str]) -> set[str]:
        chosen = {self.variants(base, direction)[action == "allow"].group for direction, action in defaults.items()}
        return {self.everybody(base), *chosen}

    def variants(self, base: str, direction: str) -> list[Variant]:
        return [Variant(f"{base}_{direction}", ORDINARY[direction]), Variant(f"{base}_{direction}_reversed", REVERSED, is_reversed=True)]


FLAVORS = {"lxd": Lxd(), "incus": Incus()}
