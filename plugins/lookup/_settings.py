# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: _settings
short_description: (internal) Read the typed settings of the collection's roles
version_added: 0.2.0
description:
  - This lookup is internal to the collection and may change without notice.
options:
  _terms:
    description:
      - An attribute of the class C(Site), such as V(db) or V(resources.networks).
      - Alternatively, a file below C(plugins/plugin_utils) and a settings class in it, such as V(settings.chassis:Chassis), optionally
        followed by an attribute.
    type: list
    elements: str
    required: true
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Show the northbound endpoints
  ansible.builtin.debug:
    msg: "{{ lookup('overlay.ovn._settings', 'db.northbound') }}"
"""

RETURN = r"""
_raw:
  description: The value. A settings object is returned as a dictionary of its exported properties.
  type: list
  elements: raw
"""

from functools import reduce
from importlib import import_module
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.exports import export
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables, require_resolved

SETTINGS = "ansible_collections.overlay.ovn.plugins.plugin_utils"


class LookupModule(LookupBase):
    """Computes settings from the current variables, so that they are never outdated."""

    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **_options: Any) -> list[Any]:
        site = Site(Variables(variables or {}, self._templar))
        try:
            return [require_resolved(export(_read(site, term))) for term in terms]
        except (OvnError, UndefinedError) as exc:
            raise AnsibleError(getattr(exc, "reason", str(exc))) from None


def _read(site: Site, term: str) -> Any:
    file, _colon, path = term.rpartition(":")
    attributes = path.split(".")
    settings = getattr(import_module(f"{SETTINGS}.{file}"), attributes.pop(0))(site) if file else site
    return reduce(getattr, attributes, settings)
