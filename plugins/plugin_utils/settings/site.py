# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entry point to the typed settings. Every value is computed on first use, and is valid for one task."""

from __future__ import annotations

from .databases import Databases
from .host import Host
from .hosts import Hosts
from .resources import Resources
from .run import Run
from .stored import Stored
from .variables import Variables


class Site:
    """The settings that all roles share, as one task sees them."""

    def __init__(self, variables: Variables) -> None:
        self.variables = variables
        self.hostvars = variables.hostvars
        self.hosts = Hosts(variables)
        self.run = Run(variables)
        self.db = Databases(variables, self.hosts, self.run)
        self.host = Host(variables, self.hosts, self.run)
        self.resources = Resources(variables)
        self.stored = Stored(self.hosts)

    @property
    def on_chassis(self) -> Site:
        """The settings as a chassis sees them. A dedicated central host need not have the variables that concern the resources."""
        chassis = self.hosts.chassis
        return Site(self.hostvars[chassis[0]]) if chassis and self.host.name not in chassis else self


class RoleSettings:
    """The base class for the settings of one role or feature."""

    def __init__(self, site: Site) -> None:
        self.site = site
        self.variables = site.variables
