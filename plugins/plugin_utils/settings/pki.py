# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the pki role, and the certificates that one host needs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from .. import run_state
from ..survey import Check, checks, without_nulls
from .site import RoleSettings

CA_PLAN = "run/ca-plan"
SURVEYED = "run/pki-surveyed"


@dataclass(frozen=True)
class Identity:
    """One certificate of a host. `name` is its directory, and `trusts` lists the CAs of the peers that it is used with."""

    name: str
    issuer: str
    common_name: str
    trusts: list[str]
    names: list[str] = field(default_factory=list)
    unit: str | None = None
    key_type: str | None = None


class Pki(RoleSettings):
    """The desired certificates depend on the CAs that the survey or the role last found."""

    @cached_property
    def plan(self) -> dict[str, Any]:
        """The latest result of pki_plan()."""
        return run_state.load(CA_PLAN, {})

    @property
    def named_host(self) -> str:
        return str(self.variables.value("ovn_pki_host", ""))

    @property
    def ca_hosts(self) -> list[str]:
        """The hosts that may store the CAs."""
        return list(dict.fromkeys(filter(None, [*self.site.hosts.central, self.named_host])))

    @property
    def missed(self) -> list[str]:
        """The hosts with certificates that this play does not reach."""
        return sorted(set(self.site.hosts.certified) - set(self.site.hosts.active))

    @property
    def plan_arguments(self) -> dict[str, Any]:
        """The arguments of pki_plan(), except for the missed hosts."""
        return {"central": self.site.hosts.central, "keeper": self.named_host, "force": self.site.run.central_force}

    @property
    def runs_ipsec(self) -> bool:
        return "ovn_ipsec" in self.site.host.facts.get("ansible_local", {})

    @cached_property
    def identities(self) -> list[Identity]:
        host, hosts = self.site.host, self.site.hosts
        identities = []
        # The northbound database grants all its clients the same rights. Name servers read the networks from it.
        if host.name in (*hosts.central, *hosts.clients, self.variables.value("ovn_northbound_host"), *hosts.dns, *hosts.group("ovn_lxd")):
            names = [self.site.db.central["addresses"][host.name] if host.is_central else "", host.name, *self.variables.value("ovn_pki_names", [])]
            unique: dict[str, str] = {}
            for name in map(str, filter(None, names)):
                unique.setdefault(name.lower(), name)
            identities.append(Identity("central", "central", host.name[:64], ["central", "chassis"], list(unique.values())))
        if host.is_chassis:
            identities.append(Identity("chassis", "chassis", host.system_id, ["central"]))
            enabled = self.variables.value("ovn_ipsec") and self.variables.flag("ovn_ipsec")
            if enabled or self.runs_ipsec or self.site.stored.membership.get("ipsec", {}).get("requested"):
                # ovs-monitor-ipsec needs an RSA key, the chassis name as a subjectAltName, and a second field in the subject.
                identities.append(Identity("ipsec", "chassis", host.system_id, ["chassis"], [host.system_id], unit="ipsec", key_type="rsa"))
        return identities

    def arguments(self, identity: Identity, trusted: Mapping[str, str]) -> dict[str, Any]:
        """Return the arguments of pki_certificate. Without a CA host, a certificate is used until it expires."""
        own = self.variables.value("ovn_pki_files", {}).get(identity.name) or {}
        return without_nulls({
            "folder": f"{self.site.run.pki_dir}/{identity.name}", "common_name": identity.common_name, "names": identity.names,
            "authority": trusted[identity.issuer], "key_type": identity.key_type, "ca_certs": [trusted[name] for name in identity.trusts],
            "certificate_file": own.get("certificate"), "private_key_file": own.get("private_key"), "renew_days": None if self.plan["keeper"] else 0,
        })

    def checks(self) -> list[Check]:
        """Return the desired state as checks of the survey module."""
        return checks([self.arguments(identity, self.plan["trusted"]) for identity in self.identities], "pki_certificate")

    @property
    def current(self) -> bool:
        """Whether the pki role or the survey of the site playbook has covered this host."""
        return "__pki_looked" in self.variables or self.site.host.name in run_state.load(SURVEYED, ())

    @property
    def unsigned(self) -> bool:
        """Whether the host lacks a certificate that only a real run would issue."""
        return self.site.run.check_mode and not all(each["usable"] for each in self.variables.value("__pki_looked", {}).get("results", ()))
