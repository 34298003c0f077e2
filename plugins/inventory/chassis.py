# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The chassis of a running OVN as an inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: chassis
short_description: The chassis of OVN's southbound database as hosts
version_added: 0.1.0
description:
  - Makes a host of each chassis that is registered, with the variables that the playbooks of this collection know it by.
  - Its file ends in C(ovn.yml) or C(ovn.yaml).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - constructed
  - inventory_cache
options:
  plugin:
    description:
      - Says that the file is for this plugin.
    type: str
    required: true
    choices:
      - overlay.ovn.chassis
  sb_connection:
    description:
      - Where the southbound database listens. Each item is an endpoint, V(tcp:HOST:6642), V(ssl:HOST:6642) or V(unix:PATH).
    type: list
    elements: str
    required: true
    env:
      - name: OVN_SB_DB
  ca_cert:
    description:
      - For V(ssl:) the certificate of the authority to trust.
    type: path
    env:
      - name: OVN_CA_CERT
  certificate:
    description:
      - For V(ssl:) the certificate to show.
    type: path
    env:
      - name: OVN_CERTIFICATE
  private_key:
    description:
      - The key of O(certificate).
    type: path
    env:
      - name: OVN_PRIVATE_KEY
  verify_host:
    description:
      - Whether the database's certificate must name its host.
    type: bool
    default: true
    env:
      - name: OVN_VERIFY_HOST
  timeout:
    description:
      - How many seconds to wait for an answer at most.
    type: int
    default: 30
  group:
    description:
      - The group that all of them are in.
    type: str
    default: ovn_chassis
notes:
  - Chassis of other availability zones, which OVN's interconnection makes, are left out.
"""

EXAMPLES = r"""
# site.ovn.yml: each chassis by its system-id, reached at the address of its tunnels
plugin: overlay.ovn.chassis
sb_connection: [tcp:198.18.0.11:6642]

---
# Groups by the physical networks that they are wired to
plugin: overlay.ovn.chassis
sb_connection: [tcp:198.18.0.11:6642]
keyed_groups:
  - key: ovn_bridge_mappings
    prefix: wired_to
compose:
  ansible_host: ovn_hostname
"""

from ansible.errors import AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin, Cacheable, Constructable

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.chassis import COLUMNS, hosts
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

try:
    from ansible.template import trust_as_template as _knows_whom_to_trust
except ImportError:
    # Before ansible-core 2.19, what is not marked would be taken for a template.
    from ansible.utils.unsafe_proxy import wrap_var as untrusted

    _knows_whom_to_trust = None
else:

    def untrusted(value):
        """As it is: templates are what is marked as such."""
        return value


CONNECTION = ("sb_connection", "ca_cert", "certificate", "private_key", "verify_host", "timeout")


class InventoryModule(BaseInventoryPlugin, Constructable, Cacheable):
    NAME = "overlay.ovn.chassis"

    def verify_file(self, path: str) -> bool:
        return super().verify_file(path) and path.endswith(("ovn.yml", "ovn.yaml"))

    def parse(self, inventory, loader, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        self._read_config_data(path)
        found = self._cached(path, cache and self.get_option("cache"))
        group = self.inventory.add_group(self.get_option("group"))
        for name, variables in found.items():
            self.inventory.add_host(name, group=group)
            for variable, value in variables.items():
                self.inventory.set_variable(name, variable, untrusted(value))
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
