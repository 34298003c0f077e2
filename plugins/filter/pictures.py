# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Pictures that need no database. Each filter has its documentation in a file of its name."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ansible.errors import AnsibleFilterError

from ansible_collections.overlay.ovn.plugins.module_utils.picture.formats import FORMATS, HTML, drawn
from ansible_collections.overlay.ovn.plugins.module_utils.picture.inventory import logical, physical


def inventory_graph(
    variables: Mapping, chassis: Iterable[str] = (), gateways: Iterable[str] = (), form: str = HTML, view: str = "logical",
) -> str:
    for name, given, choices in (("form", form, FORMATS), ("view", view, ("logical", "physical"))):
        if given not in choices:
            raise AnsibleFilterError(f"{name}: {given!r} is none of {', '.join(choices)}.")
    try:
        views = [logical(variables), physical(variables, chassis, gateways)]
    except KeyError as exc:
        raise AnsibleFilterError(f"An entry of the inventory has no {exc}. A check run of the playbook site says which.") from None
    return drawn(form, "OVN, by the inventory", views[1:] if view == "physical" else views, [])


class FilterModule:
    """The filters of this collection."""

    def filters(self) -> dict:
        return {"inventory_graph": inventory_graph}
