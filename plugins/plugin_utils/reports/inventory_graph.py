# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Draw a diagram from the inventory."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ansible.errors import AnsibleError

from ansible_collections.overlay.ovn.plugins.module_utils.picture.formats import FORMATS, HTML, drawn
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import LISTS
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.inventory_view import logical, physical

from ..inventory.container_pools import VARIABLE as POOLS
from ..inventory.container_pools import read_pools
from ..inventory.role_input import resource_list


def inventory_graph(
    variables: Mapping[str, object],
    chassis: Iterable[str] = (),
    gateways: Iterable[str] = (),
    form: str = HTML,
    view: str = "logical",
) -> str:
    for name, given, choices in (("form", form, FORMATS), ("view", view, ("logical", "physical"))):
        if given not in choices:
            raise AnsibleError(f"{name}: must be one of {', '.join(choices)}, got {given!r}.")
    lists = {name: resource_list(variables.get(name), name)[0] for name in LISTS}
    try:
        pools = read_pools(lists[POOLS], lists["ovn_networks"], uplinks=lists["ovn_uplinks"])
        lists["ovn_instances"] += [each for pool in pools for each in pool.instances()]
        views = [logical(lists), physical(lists, chassis, gateways)]
    except KeyError as exc:
        raise AnsibleError(
            f"A resource in the inventory is missing the option {exc}. Run overlay.ovn.site with --check to find it."
        ) from None
    return drawn(form, "OVN topology from the inventory", views[1:] if view == "physical" else views, [])
