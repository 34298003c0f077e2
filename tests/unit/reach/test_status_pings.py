# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The status report distinguishes a ping that policy blocks from an outage."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks_info, reachability
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import failed_ping_expectations, status_pings

from ..health.conftest import site_status
from .conftest import params


def test_only_pings_that_policy_allows_are_problems(site):
    """The ping from c1 to c3 is allowed, and the ACL of www blocks the one from c3."""
    databases = {"nb_connection": [site.northbound.endpoint], "sb_connection": [site.southbound.endpoint]}
    info = networks_info.run_networks_info(params(networks_info.ARGUMENTS, **databases), False)
    planned = status_pings(info, [{"name": name, "host": "h", "nics": [{"network": "front", "netns": name}]} for name in ("c1", "c3")])["h"]

    def senders_with_problems(answered: bool, error: str) -> set[str]:
        pings = [{**item, "answered": answered, "error": error} for item in planned]
        traces = reachability.run_reachability(
            params(reachability.ARGUMENTS, expectations=failed_ping_expectations(pings), details=True, **databases), False
        )
        host = {"tests": {"pings": planned}, "health": {"pings": pings}, "ping_traces": traces}
        return {fault.split()[0] for fault in site_status(info, {"h": host}, ["h"], ["h"])["faults"] if "ping" in fault}

    assert [senders_with_problems(*each) for each in ((True, ""), (False, ""), (False, "no route"))] == [set(), {"c1"}, {"c1", "c3"}]
