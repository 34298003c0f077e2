# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The replication of the undo history."""

from __future__ import annotations

from .exports import exported
from .site import RoleSettings


class History(RoleSettings):
    """The settings of the task that copies the undo history."""

    @exported
    def route(self) -> list[str]:
        """The hosts to visit in order. The second round delivers the records that a host missed while it was down."""
        source, central = self.site.db.host, self.site.hosts.central
        hosts = [source, *(host for host in central if host != source and host not in self.site.hosts.lost)]
        return hosts + hosts[:-1] if source in central and len(hosts) > 1 else []
