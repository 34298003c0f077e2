# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate imported variables with the rules that the site playbook applies, without a database."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import Json
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import instance_nics
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.compiler import DocumentChange, compile_change
from ansible_collections.overlay.ovn.plugins.module_utils.network.state.document import Observed
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.checked import Checker
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.entries import ENTRIES

from ...inventory.role_input import resource_list
from ..bgp.settings import speaker_settings


def validation_errors(variables: Json, hosts: list[str]) -> Iterator[Fault]:
    """Yield the errors for which the playbooks would reject the variables."""
    for validate in (_networks, _bgp):
        try:
            validate(variables, hosts)
        except InvalidInput as exc:
            yield from exc.faults


def _networks(variables: Json, hosts: list[str]) -> None:
    lists, faults = {}, []
    for kind in ENTRIES:
        variable = "ovn_instances" if kind == "network_nics" else f"ovn_{kind}"
        lists[kind], errors = resource_list(variables.get(variable), variable)
        faults += errors
    if faults:
        raise InvalidInput(faults)
    nic_paths = [
        f"ovn_instances[{index}].nics[{nic}]" for index, each in enumerate(lists["network_nics"]) for nic in range(len(each["nics"]))
    ]
    lists["network_nics"] = [nic["options"] for nic in instance_nics(lists["network_nics"], lists["networks"], {}, None, {})]
    lists["networks"] = [{"chassis": hosts, **network} for network in lists["networks"]]
    entries = []
    for kind, resources in lists.items():
        checker = Checker(ENTRIES[kind])
        for index, resource in enumerate(resources):
            path = nic_paths[index] if kind == "network_nics" else f"ovn_{kind}[{index}]"
            options, messages = checker.check({name: value for name, value in resource.items() if name in ENTRIES[kind]})
            faults += [Fault(path, message) for message in messages]
            entries.append((kind, options, path))
    if faults:
        raise InvalidInput(faults)
    compile_change(DocumentChange(present=entries), [], Observed())


def _bgp(variables: Json, _hosts: list[str]) -> None:
    if any("bgp_peers" in uplink for uplink in variables.get("ovn_uplinks", ())):
        # The router ID defaults to an address of each host, so any valid one will do here.
        speaker_settings(
            variables["ovn_uplinks"], {"asn": variables.get("ovn_bgp_asn"), "addresses": ["198.18.0.1"], "gateway_parents": []}
        )
