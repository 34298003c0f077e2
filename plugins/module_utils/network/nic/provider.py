# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the NICs of a provider network, whose addresses belong to the physical network.

A NIC that is promiscuous or bound to several hosts is exclusive: the only NIC of its network. On a shared switch, a promiscuous NIC would
get copies of its neighbors' packets and open its VLANs to them, and OVN would tunnel the packets of a port with several hosts, which loses
full-size ones. With a switch of its own, the uplink's bridge learns where the NIC's addresses are.
"""

from __future__ import annotations

from ...errors import first_few, sure
from ...model import northbound as nb
from ...model.marks import MIGRATED_MARK
from ...model.meters import NEVER_REFILLED
from ...model.rows import Row, row
from ...model.values import spelt
from ...model.vlans import TRUNK_REMEDY
from ..base.addresses import Address, is_host
from ..base.reading import Reading
from ..base.refs import nic_marks, refs_of
from ..listener.uplink_use import alone, uses
from ..state.document import Document
from ..state.nic import Nic
from ..state.nic_addressing import addressing
from ..state.settings import Settings
from .migration import check_migration
from .neighbours import link_neighbours, neighbours
from .port_security import PRIORITY, check_port_security

# OVN sets this field for the ICMP errors that the kernel generates at a tunnel.
TUNNEL_ERROR = "flags.tunnel_rx"
# The unsupported options, with the alternative.
UNSUPPORTED = {
    ("ipv4_routes", "ipv6_routes", "ipv4_routes_external", "ipv6_routes_external"): "Add the route on the physical router instead.",
    ("ipv4_address_external", "ipv6_address_external"): "The instance's own address is not translated.",
    ("nested", "vlan"): f"For another VLAN, add an uplink with that vlan, and a provider network on it. {TRUNK_REMEDY}",
}


def check_provider_nic(nic: Nic, settings: Settings, document: Document, reading: Reading) -> None:
    """Record an error for each option or address that the NIC cannot have."""
    where = f"in the provider network {nic.network}"
    for options, alternative in UNSUPPORTED.items():
        for option in filter(reading.get, options):
            reading.fault(option, f"{reading.get(option)!r} is not supported {where}. Remove this option. {alternative}")
    check_port_security(addressing(nic, document), reading)
    check_migration(nic, document, reading)
    _check_alone(nic, settings, document, reading)
    _check_rejects(nic, document, reading)
    if nic.unaddressed:
        reading.fault("ipv4_address", f"both addresses cannot be none {where}. Omit them to use the physical network's DHCP server.")
    elif reading.get("configure_netns") and not nic.fixed:
        reading.fault(
            "ipv4_address",
            f"a static address is required for configure_netns, Docker and Podman {where}, which allocates none. "
            "Set a free address that the physical network's DHCP server does not assign.",
        )
    addresses = {f"ipv{version}_address": address for version, address in nic.fixed.items()}
    addresses |= {f"shared_addresses[{index}]": address for index, address in enumerate(nic.shared)}
    for option, address in addresses.items():
        reading.checked(option, _check_address, address, nic, settings, document)


def exclusive_options(nic: Nic, document: Document) -> dict[str, str | None]:
    """Return the port options of an exclusive NIC, and None for those that it no longer needs."""
    if not document.networks[nic.network].settings.provider:
        return {}
    former = document.former_nic(nic.identity)
    return document.observed.supported({**dict.fromkeys(_port_options(former) if former else ()), **_port_options(nic)})


def _port_options(nic: Nic) -> dict[str, str]:
    return {
        # The switch has only one other port, so learned addresses could only become wrong.
        **({"lsp_learn_fdb": "false"} if nic.promiscuous else {}),
        # The first chassis would announce the port even while the guest runs on another one.
        **({"disable_garp_rarp": "true"} if nic.can_migrate else {}),
    }


def has_migrated(nic: Nic, document: Document) -> bool:
    """Return whether a provider NIC could migrate earlier, but no longer can.

    It keeps its meter, because the chassis copy its packets until they have updated the binding, which is after the transaction.
    """
    former = document.former_nic(nic.identity)
    network = document.former_network((nic.network,))
    if nic.can_migrate or not (former and network and network.provider):
        return False
    port = document.observed.switch_ports.get(former.port)
    return former.can_migrate or port is not None and MIGRATED_MARK in port.row["external_ids"]


def tunnel_error_rows(nic: Nic, document: Document) -> list[Row]:
    """Return the meter that drops the ICMP errors for a migrating NIC's tunneled copies, which would lower the senders' path MTU.

    OVN copies each inbound packet to the port's other chassis. The kernel answers a full-size copy with "fragmentation needed", although
    the guest gets the original. An ACL cannot drop that error, because it is related to a connection.
    """
    is_migrating = document.networks[nic.network].settings.provider and nic.can_migrate
    if not (is_migrating or has_migrated(nic, document)) or TUNNEL_ERROR in document.observed.unsupported:
        return []
    columns = {"bandwidth": NEVER_REFILLED, "external_ids": nic_marks(nic.names, nic.port)}
    key = "from-lport", PRIORITY, f'{TUNNEL_ERROR} == 1 && inport == "{nic.port}"'
    return [row(nb.QOS, key, columns, parent=refs_of(nic.names).internal_switch)]


def _check_alone(nic: Nic, settings: Settings, document: Document, reading: Reading) -> None:
    """Record an error for a NIC that joins an exclusive one, or that becomes exclusive beside others."""
    exclusive = neighbours(nic.network, document).exclusive
    owner = next((each for each in exclusive if (stored := document.former_nic(each.identity)) and stored.exclusive_feature), None)
    if owner and owner.identity != nic.identity:
        problem = f"{nic.network} can have no other NIC while NIC {owner.instance} {owner.device} has {owner.exclusive_feature}"
    elif nic.exclusive_feature and not owner and len(nics := document.nics_of(nic.network)) > 1:
        others = first_few(f"{each.instance} {each.device}" for each in nics if each.identity != nic.identity)
        problem = f"a NIC with {nic.exclusive_feature} must be the only NIC of its provider network, but {nic.network} also has {others}"
    else:
        return
    name = f"{nic.network}-{nic.instance}"
    # The default MAC address depends on the network.
    options = f'{{network: {name}, hwaddr: "{nic.mac}"}}' if document.former_nic(nic.identity) else f"network: {name}"
    reading.fault(
        "network",
        f"{problem}. Add '- {{name: {name}, provider: {sure(settings.provider).name}}}' to the networks, with the options of "
        f"{nic.network} that this NIC needs, and set '{options}' on the NIC.{_migration_advice(owner, document)}",
    )


def _check_rejects(nic: Nic, document: Document, reading: Reading) -> None:
    """Record an error for each ACL of an exclusive NIC that would answer packets which are not for its port."""
    for acl in document.acls_of(nic) if nic.exclusive_feature else ():
        if acl.ingress_rejects:
            reading.fault(
                "security_acls",
                f"ACL {acl.name} has the action reject in {first_few(rule.where for rule in acl.ingress_rejects)}. A NIC with "
                f"{nic.exclusive_feature} in the provider network {nic.network} cannot reject inbound packets, because that would also "
                f"reset working connections. Use drop.{_migration_advice(nic, document)}",
            )


def _migration_advice(nic: Nic | None, document: Document) -> str:
    """The playbooks write a NIC with its stored hosts first, so the run that removes a host is still subject to these rules."""
    stored = document.former_nic(nic.identity) if nic else None
    return (
        " If this run ends the migration, apply that in a run of its own first."
        if stored and not stored.promiscuous and stored.exclusive_feature
        else ""
    )


def _check_address(address: Address, nic: Nic, settings: Settings, document: Document) -> None:
    """Raise ValueError unless the address is on the physical network and has no other known use."""
    uplink, ip = sure(settings.provider), f"ipv{address.version}"
    side = uplink.sides[address.version]
    if side.gateway is None:
        raise ValueError(f"{address} cannot be used, because uplink {uplink.name} has no {ip}_gateway. Set that, or remove the address.")
    subnet = side.gateway.network
    if address not in subnet or not is_host(address, subnet) or address == side.gateway.ip:
        raise ValueError(f"{address} is not an instance address in {subnet}, the subnet of uplink {uplink.name}. Choose a free one.")
    # With a reservation, a DHCP client can have a known address in the server's range.
    leased = side.leased if nic.options.get("configure_netns") else ()
    for option, spans in (("ovn_ranges", side.ranges), ("routes", side.routes), ("dhcp_ranges", leased)):
        for span in spans:
            if address in span:
                raise ValueError(f"{address} is in {span} of {ip}_{option} of uplink {uplink.name}. Choose an address outside it.")
    if user := _other_user(address, nic, settings, document):
        raise ValueError(f"{address} is in use by {user}. Choose another address.")


def _other_user(address: Address, nic: Nic, settings: Settings, document: Document) -> str | None:
    others = link_neighbours(settings, document)
    holder = others.other(others.addresses, spelt(address), nic)
    if not holder and address in nic.fixed.values():
        holder = next(iter(others.shared.get(address, ())), None)
    if holder:
        return f"NIC {holder.instance} {holder.device}"
    # A host can have an address through an existing NIC of its own.
    former = document.former_nic(nic.identity)
    if former and address in (*former.fixed.values(), *former.shared):
        return None
    if address in document.hosts.names:
        return f"the host {document.hosts.names[address]}"
    found = uses(sure(settings.provider), alone(address), document)
    return next((use.who for use in found if not (use.network and document.networks[use.network].settings.provider)), None)
