# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the pki role, and the certificates that one host needs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.pki.authority import BACKDATE
from ansible_collections.overlay.ovn.plugins.module_utils.pki.clocks import reference_clocks

from ..runtime import run_state
from ..runtime.survey import Check, checks, without_nulls
from . import contributions
from .site import RoleSettings

CA_RESULTS: run_state.Key[dict[str, Any]] = run_state.Key("run/ca-results")
CA_PLAN: run_state.Key[dict[str, Any]] = run_state.Key("run/ca-plan")
SURVEYED: run_state.Key[list[str]] = run_state.Key("run/pki-surveyed")
# By host: the subject and state of each certificate when the role inspected the host.
INSPECTED: run_state.Key[dict[str, dict[str, Any]]] = run_state.Key("run/certificates")
# The times of further hosts, which the role reads if the controller and the CA host disagree.
MORE_CLOCKS: run_state.Log[tuple[str, int]] = run_state.Log("run/clocks")
MIN_DAYS = 90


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

    @cached_property
    def _signing_cas(self) -> dict[str, dict[str, Any]]:
        """The CAs on the CA host, as pki_info returned them."""
        results = run_state.load(CA_RESULTS, {}).get("results", ())
        return next((each["authorities"] for each in results if each["item"] == self.plan["keeper"]), {})

    @cached_property
    def clocks(self) -> dict[str, int]:
        """The times that decide whether a certificate is valid yet, by host."""
        results = run_state.load(CA_RESULTS, {}).get("results", ())
        return {**dict(run_state.items(MORE_CLOCKS)), **reference_clocks({each["item"]: each for each in results}, self.site.hosts.central)}

    @property
    def next_start(self) -> int:
        """The start date that the CA host would give a new certificate. It is in the past if that host's time is unknown."""
        results = run_state.load(CA_RESULTS, {}).get("results", ())
        return next((each.get("time", 0) for each in results if each["item"] == self.plan["keeper"]), 0) - BACKDATE

    def certificate_days(self) -> int | None:
        """Return the validity period of new certificates, or None if they last as long as their CA. Raise InvalidInput."""
        days = self.variables.value("ovn_pki_certificate_days")
        if days in (None, ""):
            return None
        if not str(days).isdecimal() or int(days) < MIN_DAYS:
            rule = f"must be a whole number of at least {MIN_DAYS}, because a certificate is renewed and reported in its last 60 days"
            raise InvalidInput([Fault("ovn_pki_certificate_days", f"{days!r} {rule}. Correct or remove the variable.")])
        return int(days)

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

    @cached_property
    def identities(self) -> list[Identity]:
        host, hosts = self.site.host, self.site.hosts
        identities = []
        # The northbound database grants all its clients the same rights. Name servers read the networks from it.
        if host.name in (
            *hosts.central,
            *hosts.clients,
            self.variables.value("ovn_northbound_host"),
            *hosts.dns,
            *contributions.northbound_clients(self.site),
        ):
            names = [
                self.site.db.central["addresses"][host.name] if host.is_central else "",
                host.name,
                *self.variables.value("ovn_pki_names", []),
            ]
            unique: dict[str, str] = {}
            for name in map(str, filter(None, names)):
                unique.setdefault(name.lower(), name)
            identities.append(Identity("central", "central", host.name[:64], ["central", "chassis"], list(unique.values())))
        if host.is_chassis:
            identities.append(Identity("chassis", "chassis", host.system_id, ["central"]))
        return [*identities, *(Identity(**each) for each in contributions.certificates(self.site))]

    def arguments(self, identity: Identity, trusted: Mapping[str, str]) -> dict[str, Any]:
        """Return the arguments of pki_certificate. Without a CA host, a certificate is used until it expires."""
        own = self.variables.value("ovn_pki_files", {}).get(identity.name) or {}
        ca = self._signing_cas.get(identity.issuer, {})
        return without_nulls(
            {
                "folder": f"{self.site.run.pki_dir}/{identity.name}",
                "common_name": identity.common_name,
                "names": identity.names,
                "authority": trusted[identity.issuer],
                "key_type": identity.key_type,
                "ca_certs": [trusted[name] for name in identity.trusts],
                "certificate_file": own.get("certificate"),
                "private_key_file": own.get("private_key"),
                "renew_days": None if self.plan["keeper"] else 0,
                # Before the last 60 days, a renewal must fail neither for lack of the CA's key nor in a verification.
                "renew_early": ca.get("can_sign") and not self.site.run.verifies_plan or None,
                "ca_expires": ca.get("expires"),
                "clocks": [clock for host, clock in self.clocks.items() if host != self.site.host.name] or None,
            }
        )

    def checks(self) -> list[Check]:
        """Return the desired state as checks of the survey module."""
        return checks(self.certificates.values(), "pki_certificate")

    @property
    def current(self) -> bool:
        """Whether the pki role or the survey of the site playbook has covered this host."""
        return run_state.load(INSPECTED.of(self.site.host.name)) is not None or self.site.host.name in run_state.load(SURVEYED, [])

    @property
    def unsigned(self) -> bool:
        """Whether the host lacks a certificate that only a real run would issue."""
        return self.site.run.check_mode and not all(
            each["usable"] for each in run_state.load(INSPECTED.of(self.site.host.name), {}).values()
        )

    @property
    def needed(self) -> bool:
        """Whether a role that uses the certificates must first run the pki role."""
        return self.site.db.tls and not self.current

    @property
    def ca_missing(self) -> bool:
        """Whether this run has found that the CAs must be created, and that it is safe to do so."""
        return bool(self.plan.get("missing")) and not self.plan["faults"]

    @property
    def certificates(self) -> dict[str, dict[str, Any]]:
        """The option of the _certificates module."""
        return {
            each.name: {**self.arguments(each, self.plan["trusted"]), "renew": self.variables.flag("pki_renew")} for each in self.identities
        }

    @property
    def without_old_cas(self) -> dict[str, dict[str, Any]]:
        return {each.name: self.arguments(each, self.plan["signing"]) for each in self.identities}

    @property
    def requests(self) -> list[dict[str, Any]]:
        """The signing requests of all hosts, grouped by certificate name. A host supplies only the key, never the subject or the issuer."""
        groups: dict[str, dict[str, Any]] = {}
        days = self.certificate_days()
        for host in self.site.hosts.active:
            inspected = run_state.load(INSPECTED.of(host), {})
            if self.variables.flag("pki_renew") or any(each["differs"] for each in inspected.values()):
                results = self.site.hostvars[host]["__pki_requested"]["certificates"]
                for name, each in inspected.items():
                    if request := results[name]["request"]:
                        group = groups.setdefault(name, {"name": name, "issuer": each["issuer"], "days": days, "requests": []})
                        group["requests"].append({**each["subject"], "pem": request["pem"]})
        return list(groups.values())

    @property
    def signed(self) -> dict[str, dict[str, Any]]:
        """Those of `certificates` that the host requested, with the CA's answer, which is empty in check mode."""
        answers = {each["item"]["name"]: each["signed"] for each in self.variables.raw["__pki_signed"].get("results", ())}
        return {
            name: {**arguments, "certificate": answers.get(name, {}).get(arguments["common_name"], "")}
            for name, arguments in self.certificates.items()
            if self.variables["__pki_requested"]["certificates"][name]["reason"]
        }
