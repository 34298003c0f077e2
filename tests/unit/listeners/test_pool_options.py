# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Session affinity, plain names in pools, and targets that are listen addresses."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput

from ...support.tasks import as_module
from .test_dead_backends import control
from .test_drain import POOL


def test_affinity_writes_the_column_only_if_it_is_or_was_set(tasks):
    def fields(**options):
        tasks.balancer(**POOL, **options)
        assert not tasks.balancer(**POOL, **options)["changed"]
        return set(tasks.rows("Load_Balancer")[0]["selection_fields"])

    assert [fields(), fields(session_affinity=True), fields()] == [set(), {"ip_src"}, set()]
    control("ovn-nbctl", tasks.server, "set Load_Balancer overlay-net1-lb-198.18.2.1-tcp selection_fields=ip_src,ip_dst")
    assert fields() == fields(session_affinity=False) == {"ip_src", "ip_dst"}


@pytest.mark.parametrize("instances", [["www1", "www2"], "www1,www2", ["name=www1", {"name": "www2"}]])
def test_plain_names_equal_dictionaries(tasks, capsys, instances):
    tasks.balancer(**POOL)
    given = {**POOL, "pools": [{**POOL["pools"][0], "instances": instances}]}
    for module, options in (("network_load_balancer", given), ("networks", {"network_load_balancers": [given]})):
        result = as_module(capsys, module, {**options, "nb_connection": [tasks.server.endpoint]})
        assert not result.get("failed") and not result["changed"], result


def test_a_forward_to_a_load_balancer_is_rejected(tasks):
    internal = {**POOL, "listen_address": "10.10.1.50"}
    forward = {"network": "net1", "listen_address": "198.18.2.2", "target_address": "10.10.1.50"}
    assert "warnings" not in tasks.balancer(**internal)
    with pytest.raises(InvalidInput, match=r"the target 10\.10\.1\.50 of forward 198\.18\.2\.2 "):
        tasks.forward(**forward)
