# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the central role, and the desired state of one central host."""

from __future__ import annotations

from contextlib import suppress
from functools import cached_property
from hashlib import sha1
from typing import Any

from ansible import constants as C

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.configuration import NORTHD_FILE
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.member import TIMERS
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import DATABASES
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.plan import ALONE, FOUND, JOIN
from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.firewall.cluster import TABLE
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import PORTS, central_arguments, central_listeners

from ..runtime import run_state
from ..runtime.survey import Check, checks
from . import central_files as files
from .exports import exported
from .site import RoleSettings

UNIT_DIR = "/etc/systemd/system"
FIREWALL_FILE = str(TABLE.file)
FIREWALL_DROP_INS = {
    f"{UNIT_DIR}/ovn-ovsdb-server-sb.service.d/overlay-ovn-guarded.conf": files.SOUTHBOUND_DROP_IN.format(rules=FIREWALL_FILE),
    f"{UNIT_DIR}/nftables.service.d/{TABLE.label}.conf": files.NFTABLES_COMMENT + TABLE.drop_in("/usr/sbin/nft"),
}
NO_FIREWALL = [{"path": path} for path in (FIREWALL_FILE, *FIREWALL_DROP_INS)]
UNITS = {"OVN_Northbound": "ovn-ovsdb-server-nb", "OVN_Southbound": "ovn-ovsdb-server-sb", "ovn-northd": "ovn-northd"}
# ovn-central starts and stops the other units, but does not restart one that exited.
SERVICES: list[dict[str, Any]] = [{"name": "ovn-central", "enabled": True}, *({"name": unit} for unit in UNITS.values())]
CLUSTER: run_state.Key[dict[str, Any]] = run_state.Key("run/cluster")
# The option `config` of the _host_config module.
Config = dict[str, Any]


class Central(RoleSettings):
    """The desired state depends on the cluster state that the survey or the role last saved."""

    @cached_property
    def cluster(self) -> dict[str, Any]:
        """The cluster_info results of the `members`, and the `plan` that was derived from them."""
        return run_state.load(CLUSTER, {"members": [], "plan": {}})

    @property
    def member(self) -> dict[str, Any]:
        return next((each for each in self.cluster["members"] if each["item"] == self.site.host.name), {})

    @property
    def clustered(self) -> bool:
        return len(self.site.hosts.central) > 1

    @property
    def address(self) -> str:
        return self.site.db.central["addresses"].get(self.site.host.name, "")

    @property
    def extra_options(self) -> list[str]:
        return self.variables.value("ovn_central_options", [])

    @property
    def options_file(self) -> str:
        return self.variables.value("ovn_central_options_file", self.site.host.distribution.central_options_file)

    @property
    def options_variable(self) -> str:
        return self.variables.value("ovn_central_options_variable", self.site.host.distribution.central_options_variable)

    @property
    def uses_firewall(self) -> bool:
        """A server accepts the same certificates on all its ports, so only a firewall keeps chassis from the ports without RBAC."""
        return self.site.db.tls and self.clustered and self.variables.flag("ovn_central_firewall", True)

    @property
    def packages(self) -> list[str]:
        return [*self.site.host.central_packages, *(["nftables"] if self.uses_firewall else [])]

    @property
    def listeners(self) -> list[dict[str, Any]]:
        """The default listeners that ovn_central_options does not disable."""
        return central_listeners([] if self.site.db.tls else self.extra_options)

    @property
    def info_arguments(self) -> dict[str, Any]:
        """The arguments of the cluster_info module."""
        return {"options_file": self.options_file, "rows": self.clustered, "peers": list(self.site.db.central["addresses"].values())}

    @property
    def plan_arguments(self) -> dict[str, Any]:
        """The arguments of cluster_plan(), except for the hosts of the run."""
        return {
            "addresses": self.site.db.central["places"],
            "tls": self.site.db.tls,
            "rbac": self.variables.flag("ovn_rbac", True),
            "probe": int(self.variables.value("ovn_central_inactivity_probe", 60000)),
            "keep_transport": not self.variables.is_set("ovn_tls"),
        }

    @property
    def election_timer(self) -> int | None:
        """The timer that the inventory requires of a cluster. The default applies only to a new cluster."""
        name = "ovn_central_election_timer"
        if not self.clustered or (value := self.variables.value(name)) is None:
            return None
        with suppress(TypeError, ValueError):
            if int(value) in TIMERS:
                return int(value)
        raise InvalidInput(
            [Fault(name, f"{value!r} is not a valid timer. Use a number of milliseconds between {TIMERS[0]} and {TIMERS[-1]}.")]
        )

    @property
    def unit_files(self) -> list[dict[str, str]]:
        """One unit per daemon, as Debian has, for packages whose single unit does not notice when a daemon exits."""
        if not self.variables.flag("ovn_central_units", self.site.host.distribution.central_units):
            return []
        values = {"user": self.site.host.service_user, "options_file": self.options_file, "variable": self.options_variable}
        contents = {
            f"{UNIT_DIR}/ovn-central.service": files.CENTRAL_UNIT,
            **{
                f"{UNIT_DIR}/ovn-ovsdb-server-{name[0]}b.service": files.DATABASE_UNIT.format(name=name, key=f"{name[0]}b", **values)
                for name in PORTS
            },
            f"{UNIT_DIR}/ovn-northd.service.d/overlay-ovn.conf": files.NORTHD_DROP_IN.format(**values),
        }
        return [{"path": path, "content": content} for path, content in contents.items()]

    @property
    def options(self) -> str:
        db, places = self.site.db, self.site.db.central["places"]
        others = [places[host] for host in sorted(places, key=str.lower) if host != self.site.host.name]
        # A cluster that switches to plain TCP needs its certificates until the last member has switched.
        certificates = db.central_files if db.tls or self.clustered and self.member["has_certificate"] else ""
        arguments = [*central_arguments(places[self.site.host.name], others, certificates, db.tls), *self.extra_options]
        return files.OPTIONS.format(variable=self.options_variable, arguments=" ".join(map(str, arguments)))

    @property
    def northd_options(self) -> str:
        endpoints = self.site.db.central["admin"]
        return f"--ovnnb-db={','.join(endpoints['northbound'])} --ovnsb-db={','.join(endpoints['southbound'])}\n"

    @property
    def firewall_rules(self) -> str:
        given = [
            *self.site.db.central["addresses"].values(),
            *self.cluster["plan"]["sources"],
            *self.variables.value("ovn_central_admitted", []),
        ]
        # Sorted without regard to case. Of two spellings, the first one is used.
        sources = [source for _key, source in sorted({str(each).lower(): str(each) for each in reversed(given) if each}.items())]
        accept = "\n".join(f"    {'ip6' if ':' in source else 'ip'} saddr {source} accept" for source in sources)
        return files.FIREWALL_RULES.format(accept=accept, checksum=sha1("".join(sources).encode(), usedforsecurity=False).hexdigest())

    @property
    def header(self) -> str:
        """The comment with ansible_managed. The placeholders of the deprecated setting in ansible.cfg need a template file."""
        configured = getattr(C, "DEFAULT_MANAGED_STR", None)
        text = self.variables.value("ansible_managed") or (
            configured if configured and not {"{", "%"} & set(configured) else "Ansible managed"
        )
        return "".join(f"# {line.removeprefix('# ')}\n" for line in str(text).splitlines())

    @property
    def firewall_files(self) -> list[dict[str, Any]]:
        if not self.uses_firewall:
            return []
        # Only the existing rules show from which addresses an unreachable member connects.
        keep = not self.cluster["plan"]["moves"] and any(each.get("unreachable") for each in self.cluster["members"])
        return [
            {"path": FIREWALL_FILE, "header": self.header, "content": self.firewall_rules, "keep": keep},
            *({"path": path, "header": self.header, "content": content} for path, content in FIREWALL_DROP_INS.items()),
        ]

    @property
    def config(self) -> Config:
        """The desired state, except for unit_files."""
        wanted = [{"path": self.options_file, "header": self.header, "content": self.options}]
        # Without this file, the unit of ovn-northd also stops the databases whenever it exits.
        if self.site.db.central["admin"]["northbound"]:
            wanted.append({"path": NORTHD_FILE, "content": self.northd_options})
        return {"component": "central", "firewall": self.firewall_files, "files": wanted, "units": SERVICES}

    def checks(self) -> list[Check]:
        """Return the desired state as checks of the survey module."""
        return [
            *checks(
                [{"names": self.packages}] if self.site.host.manages_packages else [], "packages", absent=self.site.host.unwanted_packages
            ),
            *checks([{"config": {"files": self.unit_files}}, {"config": self.config}], "host_config"),
            *checks([{"port": each["port"]} for each in self.listeners], "port", host=self.address),
        ]


class Member(Central):
    """The work of one host, according to the latest cluster plan. A membership change splits `config` into several stages."""

    @property
    def steps(self) -> list[dict[str, Any]]:
        return self.cluster["plan"]["steps"][self.site.host.name]

    @exported
    def bootstraps(self) -> list[dict[str, Any]]:
        return [step for step in self.steps if step["action"] == FOUND]

    @exported
    def joins(self) -> list[dict[str, Any]]:
        return [step for step in self.steps if step["action"] == JOIN]

    @exported
    def standalone(self) -> list[str]:
        return [step["name"] for step in self.steps if step["action"] == ALONE]

    @exported
    def stale_members(self) -> list[dict[str, str]]:
        return [{"name": step["name"], "server_id": server, "host": step["member"]} for step in self.steps for server in step["ghosts"]]

    @exported
    def before_bootstrap(self) -> Config:
        return {"firewall": self.firewall_files}

    @exported
    def before_join(self) -> Config:
        """Only servers that already have their database file start before a membership change."""
        units = SERVICES
        if self.cluster["plan"]["moves"]:
            waiting = {*self.standalone, *(step["name"] for step in self.joins)}
            units = [{"name": UNITS[name]} for name in DATABASES if name not in waiting]
        # Old options may be why a server has no leader, and restarting it costs the cluster nothing.
        restarts = [
            {
                "name": UNITS[each["name"]],
                "state": "restarted",
                "triggers": [] if each["name"] in self.member["behind"] else [self.options_file],
            }
            for each in self.member["databases"]
            if each["status"] and not each["leader"] and not self.steps
        ]
        return {**self.config, "units": [*restarts, *units], **({"firewall": []} if self.bootstraps else {})}  # pylint: disable=using-constant-test

    @exported
    def after_join(self) -> Config:
        return {"units": SERVICES}

    @exported
    def final(self) -> Config:
        """A firewall that is no longer needed stays until the listeners have changed."""
        return {
            "firewall": [] if self.uses_firewall else NO_FIREWALL,
            "ports": [{"address": self.address, "port": each["port"], "unit": each["unit"]} for each in self.listeners],
        }
