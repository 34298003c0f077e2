# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the collection's nftables tables are loaded, listed and deleted. Tables of other software are never modified."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from ..system.commands import command_output


class OwnTable(NamedTuple):
    """A table, and the file with the nft script that replaces it atomically."""

    name: str
    file: Path
    # The name of its drop-in for nftables.service.
    label: str

    @property
    def load(self) -> tuple[str, ...]:
        return ("nft", "-f", str(self.file))

    def restore(self, listing: str) -> tuple[str, ...]:
        """Return the command that restores a listing, or deletes the table if that is empty."""
        return ("nft", f"table inet {self.name}; delete table inet {self.name}; {listing}")

    def listing(self) -> str:
        return command_output("nft", "--stateless", "list", "table", "inet", self.name)

    def drop_in(self, program: str = "nft") -> str:
        """Return the settings that load the table again whenever nftables.service has flushed it."""
        return "[Service]\n" + "".join(f"{key}=-{program} -f {self.file}\n" for key in ("ExecStartPost", "ExecReload", "ExecStopPost"))
