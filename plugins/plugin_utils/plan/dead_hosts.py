# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the hosts in ovn_hosts that may be dead."""

from __future__ import annotations

from ..settings.exports import exported
from ..settings.site import RoleSettings
from ..summary import journal


class DeadHosts(RoleSettings):
    """A host that Ansible reaches still forwards traffic, even if it has lost the southbound database."""

    @exported
    def chassis(self) -> list[str]:
        """The system IDs of the hosts that were unreachable, or that are no chassis of the inventory."""
        hosts = self.site.hosts
        # Unlike the list of unreachable hosts, this includes those that an evacuation does not need.
        unreachable = journal.connection_errors()
        return list(hosts.system_ids_of([host for host in hosts.named if host in unreachable or host not in hosts.chassis]).values())
