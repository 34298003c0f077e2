# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The target of a forward: a fixed address, or a NIC whose address the forward follows."""

from __future__ import annotations

from dataclasses import dataclass, field

from ...errors import Lack
from ..base import forms
from ..base.addresses import Address
from ..base.reading import Reading
from ..state.derived import derived, grouped
from ..state.document import Document
from ..state.listener import Listener
from ..state.nic import Nic
from ..state.nic_addressing import addressing


@dataclass(frozen=True)
class Target:
    """C(option) is the path of the option that sets the target."""

    option: str = field(compare=False)
    address: Address | None = None
    instance: str | None = None
    device: str | None = None

    def nic(self, listener: Listener, document: Document) -> Nic | None:
        """Return the named NIC. An instance has only one NIC in each network that is not nested."""
        nics = nics_by_instance(listener.network, document).get(self.instance or "", ())
        return next((nic for nic in nics if (nic.device == self.device if self.device else not nic.nested)), None)

    def resolve(self, listener: Listener, document: Document) -> Address | None:
        """Return the address that receives the traffic, or None if the NIC is missing or has no address of the listener's IP version."""
        nic = self.nic(listener, document) if self.instance else None
        known = addressing(nic, document).known if nic else []
        return self.address or next((each for each in known if each.version == listener.address.version), None)


@derived
def nics_by_instance(network: str, document: Document) -> dict[str, list[Nic]]:
    """Return the NICs of a network by the name of their instance."""
    return grouped((nic.instance, nic) for nic in document.nics_of(network))


def read_target(reading: Reading, prefix: str = "") -> Target | None:
    """Return the target of a forward, or of its port mapping at the path C(prefix). Return None if none is set."""
    address, instance, device = (reading.get(f"target_{option}") for option in ("address", "instance", "device"))
    if address and instance:
        reading.fault("target_instance", f"{instance!r} cannot be combined with target_address {address}. Remove one of the two options.")
    if device and not instance:
        reading.fault("target_device", f"{device!r} names a NIC of an instance. Set target_instance, or remove this option.")
    if instance:
        return Target(f"{prefix}target_instance", instance=instance, device=device)
    return Target(f"{prefix}target_address", reading.checked("target_address", forms.address, address)) if address else None


def check_named(target: Target, listener: Listener, document: Document, reading: Reading, *, is_stored: bool) -> None:
    """Record an error if a named target has no address. For a stored target this is a warning, so that its NIC can be deleted."""
    if not target.instance or target.resolve(listener, document):
        return
    nic = target.nic(listener, document)
    missing = f"IPv{listener.address.version} address" if nic else " ".join(filter(None, ("NIC", target.device)))
    problem = f"instance {target.instance!r} has no {missing} in network {listener.network}. Add it, or change the target."
    if is_stored or (listener.network, target.instance) in document.absent_instances:
        document.notices.append(f"A target of {listener.title} receives no traffic, because {problem}")
    else:
        reading.fault(target.option, problem if nic else Lack(problem))
