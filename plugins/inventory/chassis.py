# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Build a dynamic inventory from the chassis of a running OVN deployment."""

from __future__ import annotations

DOCUMENTATION = r"""
name: chassis
short_description: Build an inventory from the chassis in an OVN southbound database
version_added: 0.1.0
description:
  - Adds one host for each registered chassis, named after its system ID.
  - Sets the host variables C(ovn_system_id), C(ovn_hostname), C(ovn_encap_ip) (the list of tunnel addresses), C(ovn_bridge_mappings)
    (the bridge of each physical network) and C(ansible_host) (the first tunnel address).
  - The name of the inventory file must end in C(ovn.yml) or C(ovn.yaml).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - constructed
  - inventory_cache
options:
  plugin:
    description:
      - Name of this plugin. It identifies the file as an OVN chassis inventory source.
    type: str
    required: true
    choices:
      - overlay.ovn.chassis
  sb_connection:
    description:
      - Endpoints of the southbound database, each V(tcp:HOST:6642), V(ssl:HOST:6642) or V(unix:PATH).
      - For a RAFT cluster, list all members. An additional item V(cid:UUID) restricts connections to the cluster with that ID.
    type: list
    elements: str
    required: true
    env:
      - name: OVN_SB_DB
  ca_cert:
    description:
      - Path on the controller to the PEM CA certificate used to verify V(ssl:) endpoints.
    type: path
    env:
      - name: OVN_CA_CERT
  certificate:
    description:
      - Path on the controller to the PEM client certificate for V(ssl:) endpoints.
    type: path
    env:
      - name: OVN_CERTIFICATE
  private_key:
    description:
      - Path on the controller to the unencrypted private key of the client certificate.
    type: path
    env:
      - name: OVN_PRIVATE_KEY
  verify_host:
    description:
      - Whether to verify that the server certificate matches the host name or IP address of the endpoint.
    type: bool
    default: true
    env:
      - name: OVN_VERIFY_HOST
  timeout:
    description:
      - Timeout in seconds for each database request, including the time to connect.
    type: int
    default: 30
  group:
    description:
      - Inventory group to which every chassis is added.
    type: str
    default: ovn_chassis
notes:
  - Remote chassis, which OVN interconnection creates for other availability zones, are omitted.
  - A chassis whose name contains C({) or begins with C(#) is omitted with a warning.
"""

EXAMPLES = r"""
# site.ovn.yml: list all chassis and connect to their tunnel addresses
plugin: overlay.ovn.chassis
sb_connection: [tcp:198.18.0.11:6642]

# Optional: group the chassis by bridge mapping, and connect to them by host name instead
keyed_groups:
  - key: ovn_bridge_mappings
    prefix: wired_to
compose:
  ansible_host: ovn_hostname
"""

from ansible.errors import AnsibleParserError
from ansible.inventory.data import InventoryData
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.inventory import BaseInventoryPlugin, Cacheable, Constructable

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.untrusted import untrusted
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.chassis import COLUMNS, hosts

CONNECTION = ("sb_connection", "ca_cert", "certificate", "private_key", "verify_host", "timeout")


class InventoryModule(BaseInventoryPlugin, Constructable, Cacheable):
    NAME = "overlay.ovn.chassis"

    def verify_file(self, path: str) -> bool:
        return super().verify_file(path) and path.endswith(("ovn.yml", "ovn.yaml"))

    def parse(self, inventory: InventoryData, loader: DataLoader, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        self._read_config_data(path)
        found = untrusted(self._cached(path, cache and self.get_option("cache")))
        group = self.inventory.add_group(self.get_option("group"))
        for name, variables in found.items():
            # A chassis chooses its own name, and Ansible evaluates host names in many places.
            if "{" in name or name.startswith("#"):
                self.display.warning(
                    f"Skipping chassis {name!r}, because Ansible could evaluate its name as a template. Rename the chassis."
                )
                continue
            self.inventory.add_host(name, group=group)
            for variable, value in variables.items():
                self.inventory.set_variable(name, variable, value)
            strict = self.get_option("strict")
            self._set_composite_vars(self.get_option("compose"), variables, name, strict=strict)
            self._add_host_to_composed_groups(self.get_option("groups"), variables, name, strict=strict)
            self._add_host_to_keyed_groups(self.get_option("keyed_groups"), variables, name, strict=strict)

    def _cached(self, path: str, may_be_old: bool) -> dict[str, dict]:
        key = self.get_cache_key(path)
        if may_be_old and key in self._cache:
            return self._cache[key]
        found = self._read()
        if self.get_option("cache"):
            self._cache[key] = found
        return found

    def _read(self) -> dict[str, dict]:
        try:
            with Connection.of({option: self.get_option(option) for option in CONNECTION}).southbound() as session:
                return hosts(*session.read([op.select(table, [], columns) for table, columns in COLUMNS.items()]))
        except OvnError as exc:
            raise AnsibleParserError(str(exc)) from exc
