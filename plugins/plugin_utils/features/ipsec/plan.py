# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide whether a run enables, keeps or disables tunnel encryption, and validate the inventory for it. No I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import facts_of, system_id, told
from ansible_collections.overlay.ovn.plugins.module_utils.network.state.settings import IPSEC_OVERHEAD, OVERHEAD
from ansible_collections.overlay.ovn.plugins.module_utils.pki.openssl import name_faults, spelt
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.booleans import is_enabled
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.networks import tunnel_underlay

from ...inventory.addresses import tunnel_addresses
from ...runtime.feature_classes import SITE_TAGS
from ...runtime.survey import HostVars


@dataclass(frozen=True)
class Run:
    """The hosts and settings of a playbook run."""

    chassis: Sequence[str]
    # The hosts that are selected, reachable and have not failed.
    running: Sequence[str]
    # The result of chassis_membership_info, which is empty if the databases cannot be read yet.
    membership: Mapping[str, Any]
    # The value of ovn_ipsec in the play, because hostvars lack play variables.
    setting: Any = None
    tls: bool = True
    # Whether the run ends the evacuation of its hosts.
    returning: bool = False
    # Whether the run only lowers the MTU, and leaves enabling or disabling encryption to a later run.
    validate_only: bool = False
    tags: Sequence[str] = ("all",)
    networks: Sequence[Mapping[str, Any]] = ()


def ipsec_plan(hostvars: HostVars, run: Run) -> dict[str, Any]:
    """Return whether encryption is C(wanted), whether the site must C(switch), and the tunnel C(addresses) of the chassis in service.

    Raises InvalidInput.
    """
    hosts = {host: hostvars[host] for host in run.chassis}
    stored = run.membership.get("ipsec", {})
    wanted = _setting(hosts, run.setting)
    if wanted is None:
        wanted = stored.get("requested", any("ovn_ipsec" in facts_of(its).get("ansible_local", {}) for its in hosts.values()))
    switch = wanted != stored.get("enabled", False)
    in_service = [
        host
        for host, its in hosts.items()
        if system_id(host, its) not in run.membership.get("evacuated", ()) or run.returning and host in run.running
    ]
    faults = list(_requirement_faults(hosts, run)) if wanted else []
    if switch:
        faults += _switch_faults(hosts, in_service, run, wanted)
    if faults:
        raise InvalidInput(faults)
    addresses = {host: spelt(address) for host in in_service for address in tunnel_addresses(host, hosts[host])}
    return {"wanted": wanted, "switch": switch, "addresses": addresses, "unrecorded": wanted != stored.get("requested", False)}


def _setting(hosts: HostVars, of_play: Any) -> bool | None:
    """Return the value of ovn_ipsec that all chassis share, or None if it is unset."""
    given = {host: told(its, "ovn_ipsec") for host, its in hosts.items()}
    if all(value is None for value in given.values()):
        given = dict.fromkeys(given, of_play)
    groups: dict[bool | None, list[str]] = {}
    for host, value in given.items():
        try:
            groups.setdefault(None if value is None else boolean(value), []).append(host)
        except TypeError:
            raise InvalidInput([Fault("ovn_ipsec", f"{value!r} is not a boolean. Use true or false.", host)]) from None
    if len(groups) > 1:
        values = " and ".join(
            f"{'unset' if value is None else str(value).lower()} on {first_few(names)}" for value, names in groups.items()
        )
        raise InvalidInput([Fault("ovn_ipsec", f"the variable is {values}, but OVN encrypts all tunnels or none. Set it for all hosts.")])
    return next(iter(groups), None)


def _switch_faults(hosts: HostVars, in_service: list[str], run: Run, wanted: bool) -> Iterator[Fault]:
    action = "enabling" if wanted else "disabling"
    if not run.validate_only and (missed := [host for host in in_service if host not in run.running]):
        yield Fault(
            "ovn_ipsec",
            (
                f"{action} encryption would disconnect {first_few(missed)}, which this run does not reach. Run the playbook overlay.ovn.site "
                "without --limit when all chassis are reachable, or evacuate the unreachable ones first."
            ),
        )
    if not wanted:
        return
    known = {system_id(host, its) for host, its in hosts.items()}
    if others := [each["name"] for each in run.membership.get("chassis", ()) if each["registered"] and each["name"] not in known]:
        yield Fault(
            "ovn_ipsec",
            (
                f"enabling encryption would disconnect the chassis {first_few(others)}, which the inventory does not list. Add them to the "
                "inventory, or decommission them."
            ),
        )
    if not run.validate_only and set(run.tags) <= SITE_TAGS and not {"chassis", "networks", "nics"} <= set(run.tags):
        yield Fault(
            "--tags",
            "enabling encryption must also issue certificates and lower the MTU of networks and NICs. Run the playbook without --tags.",
        )


def _requirement_faults(hosts: HostVars, run: Run) -> Iterator[Fault]:
    if not run.tls:
        yield Fault("ovn_tls", "ovn_ipsec needs the certificate authority of a site that uses TLS. Set ovn_tls: true.")
    for host, variables in hosts.items():
        yield from (Fault(path, message, host) for path, message in _host_faults(host, variables))
    underlay = tunnel_underlay(hosts, [host for host in hosts if host in run.running])
    largest = underlay.get("encap_mtu", 0) - OVERHEAD[6 if "encap_ip" in underlay else 4] - IPSEC_OVERHEAD
    for number, network in enumerate(run.networks if underlay else ()):
        mtu = str(network.get("bridge_mtu", ""))
        if mtu.isdecimal() and int(mtu) > largest and network.get("state") != "absent":
            yield Fault(f"ovn_networks[{number}].bridge_mtu", f"{mtu} leaves no room for IPsec. Use at most {largest}, or omit the option.")


def _host_faults(host: str, variables: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    settings, name = told(variables, "ovn_chassis_settings") or {}, system_id(host, variables)
    if (datapath := told(variables, "ovn_bridge_datapath_type") or settings.get("datapath_type") or "system") != "system":
        yield (
            "ovn_bridge_datapath_type",
            f"the {datapath} datapath cannot encrypt tunnels. Use the kernel datapath (system), or unset ovn_ipsec.",
        )
    for key in ("hw_offload", "enable_flow_based_tunnels"):
        if boolean(settings.get(key, False), strict=False):
            yield f"ovn_chassis_settings.{key}", "with the value true, tunnel traffic would bypass IPsec. Set it to false."
    if (encapsulation := told(variables, "ovn_encap_type") or "geneve") not in ("geneve", ["geneve"]):
        yield "ovn_encap_type", f"ovn_ipsec does not support {encapsulation}. Use geneve."
    if len(addresses := tunnel_addresses(host, variables)) > 1:
        yield "ovn_encap_ip", f"ovn_ipsec supports one tunnel address for each chassis. Choose one of {', '.join(addresses)}."
    if name_faults("", name, [name]):
        yield "ovn_system_id", f"{name!r} cannot be used in an IPsec certificate. Use 1 to 64 letters, digits, dots, _ and -."
    if (family := told(variables, "ovn_distribution") or facts_of(variables).get("os_family", "Debian")) != "Debian":
        yield "ovn_ipsec", f"the role supports only Debian and its derivatives, not {family}. Unset ovn_ipsec."
    if not boolean(told(variables, "ovn_manage_services", True), strict=False):
        yield "ovn_manage_services", "ovn_ipsec must manage the IPsec services. Set ovn_manage_services: true."
    if is_enabled(told(variables, "ovn_interconnect_site")):
        yield "ovn_interconnect_site", "tunnels to other sites cannot be encrypted. Unset this variable, or set ovn_ipsec: false."
