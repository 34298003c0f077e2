# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Encryption of the tunnels between chassis."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import facts_of

from ...contract.feature import SYNC, Event, Feature
from ...contract.step import Context, PlanError, Result, StepResult
from ...reports.health.causes import TUNNELS
from ...runtime import run_state
from ...runtime.feature_classes import SITE_TAGS
from ...runtime.survey import Check, checks
from ...settings.exports import exported
from ...settings.work import SCOPE
from .plan import Run, ipsec_plan

PLAN: run_state.Key[dict[str, Any]] = run_state.Key("run/ipsec.plan")
SENDERS: run_state.Key[list[str]] = run_state.Key("run/ipsec.senders")


def _local_fact(variables: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """Return the state that the ipsec_host module stores on a host, or None if the host has no IPsec."""
    return facts_of(variables).get("ansible_local", {}).get("ovn_ipsec")


class Ipsec(Feature):
    """The role runs wherever IPsec is requested or in use. It decides about disabling IPsec itself, because that affects all chassis."""

    name = "ipsec"
    switch = "ovn_ipsec"
    tags = ("chassis",)
    validation_tags = ("networks", "nics")
    early = True
    while_evacuated = True
    site_wide = True
    outlasts_networks = True
    coordinated = True
    depends_on = ("pki", "chassis")
    events = {
        Event.STATUS: "status",
        Event.CERTIFICATES_CHANGED: "reload",
        Event.RESTORED: "restored",
        Event.HOST_RETURNING: "return_to_service",
    }
    causes = {
        **dict.fromkeys(
            ("ipsec-daemon-stopped", "ipsec-not-enforced", "ipsec-peer-down"), f"ipsec-peer-down ipsec-not-receiving {TUNNELS}"
        ),
        "ipsec-not-receiving": f"ipsec-not-receiving {TUNNELS}",
    }

    @cached_property
    def stored(self) -> dict[str, bool]:
        """Whether encryption is `requested` and `enabled` in the northbound database."""
        return self.site.stored.membership.get("ipsec", {})

    @property
    def run_tags(self) -> list[str]:
        """The tags that the site playbook selected, or else those of the command line."""
        scope = run_state.load(SCOPE, {}) if "__common_play" in self.variables else {}
        return scope.get("tags", self.site.run.tags)

    @property
    def selected(self) -> bool:
        """Whether the tags of this run allow enabling or disabling encryption."""
        return self.is_selected(self.run_tags) or not set(self.run_tags) <= SITE_TAGS

    @cached_property
    def plan(self) -> dict[str, Any]:
        """The last result of ipsec_plan(), on which the exported properties depend."""
        return run_state.load(PLAN, {})

    @exported
    def wanted(self) -> bool:
        return self.plan["wanted"]

    @exported
    def switching(self) -> bool:
        return self.plan["switch"]

    @exported
    def updates_database(self) -> bool:
        return self.plan["switch"] or self.plan["unrecorded"]

    @exported
    def addresses(self) -> dict[str, str]:
        return self.plan["addresses"]

    @exported
    def peers(self) -> list[str]:
        """The tunnel addresses of the other chassis in service. An evacuated host has no tunnels to test."""
        own = self.addresses.get(self.site.host.name)
        return [address for address in self.addresses.values() if own and address != own]

    @property
    def enforced(self) -> bool:
        """Whether any chassis blocks unencrypted tunnels."""
        return self.is_enforced_on(self.site.hosts.chassis)

    def is_enforced_on(self, hosts: Sequence[str]) -> bool:
        return any((_local_fact(self.site.hostvars[host]) or {}).get("verified") for host in hosts)

    def enabled(self) -> bool:
        return self.switched_on or _local_fact(self.variables) is not None

    def hosts(self, among: Sequence[str]) -> list[str]:
        in_use = any(self.stored.values()) or "ipsec" in run_state.load(SYNC, {})
        return [host for host in among if (own := self.on(host)).is_in("ovn_chassis") and (in_use or own.enabled())]

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        if event is Event.STATUS:
            return self.hosts(among)
        if event is Event.RESTORED:
            return list(among) if self.enforced or not self.variables.flag(self.switch, True) else []
        requested = event is Event.HOST_RETURNING and self.stored.get("requested")
        return [host for host in among if requested or _local_fact(self.site.hostvars[host]) is not None]

    def save_plan(self) -> None:
        """Record the result of ipsec_plan(), or raise InvalidInput."""
        site = self.site
        run = Run(
            chassis=site.hosts.chassis,
            running=site.hosts.active,
            membership=site.stored.membership,
            setting=site.variables.value(self.switch),
            tls=site.db.tls,
            returning=site.variables.flag("ipsec_returning"),
            validate_only=bool(self.step_options.get("validate_only")),
            tags=self.run_tags,
            networks=site.resources.networks,
        )
        run_state.save(PLAN, ipsec_plan(site.hostvars, run))

    def validate_offline(self) -> None:
        self.save_plan()

    def prepare_survey(self) -> None:
        self.save_plan()

    def packages(self) -> list[str]:
        """The role's validation rejects other distributions."""
        return self.setting("ovn_ipsec_packages") if self.switched_on and self.site.host.family == "Debian" else []

    def checks(self) -> list[Check] | None:
        if not self.plan:
            return None
        if not self.wanted or not self.stored:
            return []
        host = self.site.host
        requirements = {"check": "requirements", "address": self.addresses.get(host.name), "peers": self.peers}
        return [
            *checks([{"names": self.setting("ovn_ipsec_packages")}] if host.manages_packages else [], "packages"),
            *checks([requirements], "ipsec_info", ovs_connection=host.ovs_connection),
            *checks([{}], "ipsec_host", ovs_connection=host.ovs_connection),
        ]

    def differences(self, results: Mapping[str, Result]) -> list[str]:
        # pylint takes an exported property for a method.
        # pylint: disable=using-constant-test
        if self.updates_database:
            return [f"tunnel encryption must be {'enabled' if self.wanted else 'disabled'} in the northbound database"]
        return [] if self.wanted else ["IPsec must be removed"]

    def network_defaults(self) -> dict[str, Any]:
        """A run that cannot disable IPsec, because of its tags, must not raise the MTU either."""
        wanted = self.variables.flag(self.switch) if self.variables.is_set(self.switch) else self.stored.get("requested")
        return {} if wanted is None else {"encap_ipsec": wanted or self.stored.get("enabled", False) and not self.selected}

    def certificates(self) -> list[dict[str, Any]]:
        """ovs-monitor-ipsec needs an RSA key, the chassis name as a subjectAltName, and a second field in the subject."""
        host = self.site.host
        if not (host.is_chassis and (self.variables.flag(self.switch) or self.enabled() or self.stored.get("requested"))):
            return []
        return [
            {
                "name": "ipsec",
                "issuer": "chassis",
                "common_name": host.system_id,
                "names": [host.system_id],
                "unit": "ipsec",
                "key_type": "rsa",
                "trusts": ["chassis"],
            }
        ]

    def health(self, context: Context) -> Result:
        baseline, probe = (self.variables.value(name, {}) for name in ("__ipsec_baseline", "__ipsec_probe"))
        result = context.module(
            "ipsec_info",
            {
                "peers": run_state.load(SENDERS, []),
                "received_from": probe.get("received_from"),
                "since": baseline.get("counters"),
                "ovs_connection": self.site.host.ovs_connection,
            },
        )
        # Without the baseline, old packets would make a broken tunnel look healthy.
        return baseline if baseline.get("failed") and not result.get("findings") else result

    def risk_without_role(self, membership: Mapping[str, Any]) -> str:
        """The other roles issue certificates and adjust the MTU, which looks as if the setting had been applied."""
        encrypted = membership.get("ipsec", {}).get("enabled", False)
        if self.switched_on and not encrypted:
            return f"ovn_ipsec is true, but the tunnels {'are NOT' if membership else 'may NOT be'} ENCRYPTED"
        if encrypted and self.variables.is_set(self.switch) and not self.switched_on:
            return "ovn_ipsec is false, but the tunnels are still encrypted, so the larger MTU of the networks can lose packets"
        return ""

    def missing_input(self) -> str:
        """An undefined ovn_ipsec keeps the current state, so it is never the cause of a removal."""
        return ""


def decide(context: Context) -> None:
    """Validate the inventory, and record whether encryption must be enabled, kept or disabled."""
    try:
        Ipsec(context.site).save_plan()
    except InvalidInput as exc:
        # This step also runs between changes, so it must not claim that nothing was changed.
        raise PlanError(exc.reason) from None


def record_senders(context: Context) -> None:
    """Record the tunnel addresses of the chassis that sent test packets for the status playbook."""
    probes = (context.site.hostvars[host].value("__ipsec_probe", {}) for host in context.site.hosts.active)
    run_state.save(SENDERS, [probe["address"] for probe in probes if "address" in probe])


class TunnelErrors(StepResult):
    errors: str
    enforced: bool


def evaluate_tunnels(context: Context) -> TunnelErrors:
    """Return the `errors` of all hosts' tunnel tests, and whether encryption was already `enforced` before this run."""
    site, errors = context.site, ""
    for host in site.hosts.active:
        sending, receiving = (site.hostvars[host].value(name, {}) for name in ("__ipsec_sending", "__ipsec_receiving"))
        if message := sending.get("msg", receiving.get("msg")):
            errors += f"{host}: {message} "
    return {"errors": errors, "enforced": Ipsec(site).is_enforced_on(site.hosts.active)}


def require_removable(context: Context) -> None:
    """Fail if removing IPsec from this host would disconnect it from chassis that still encrypt their tunnels."""
    site = context.site
    if site.run.removing:
        safe = set(site.hosts.chassis) <= set(site.hosts.selected)
    else:
        safe = _local_fact(site.variables) is None or not Ipsec(site).stored.get("enabled")
    if not safe:
        raise PlanError(
            f"IPsec cannot be removed from {site.host.name} while other chassis encrypt their tunnels. To remove this chassis, list it in "
            "the chassis group and run the playbook overlay.ovn.decommission. To disable encryption for the site, set ovn_ipsec: false."
        )
