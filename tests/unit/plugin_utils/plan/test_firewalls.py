# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The refusal of new bridges and tunnels behind a closed firewall."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import hosts, uplinks

from ....support.planning import CONVERGED, SurveyedSite

BRIDGE = {"name": "ovnbr0", "type": "bridge", "managed": True, "ipv4_address": "10.9.0.1/24", "ipv4_ovn_ranges": ["10.9.0.100-10.9.0.199"]}


@pytest.mark.parametrize(
    ("firewall", "variable", "is_refused"),
    [("ufw", None, True), ("ufw", True, False), ("firewalld", True, False), ("iptables", True, True), ("iptables", False, False)],
)
def test_new_bridge(firewall, variable, is_refused):
    site = SurveyedSite()
    site.variables.update(ovn_uplinks=[BRIDGE], ovn_host_firewall=variable)
    blocking = [{"firewall": firewall, "remedy": f"To allow the traffic, run: {each}", "bridge": "ovnbr0"} for each in ("one", "two")]
    context = Context(site.site(), lambda _name, _arguments: {"checks": [{"result": {"blocking": blocking}}]})
    if is_refused:
        with pytest.raises(PlanError, match="^.{0,100}`one && two`"):
            uplinks.validate(context)
    else:
        assert uplinks.validate(context) is None


@pytest.mark.parametrize(("host", "datapath", "sources"), [("h0", "system", [4]), ("h3", "system", [1, 2, 3]), ("h0", "netdev", [])])
def test_only_the_tunnels_of_a_new_chassis_count(monkeypatch, host, datapath, sources):
    site = SurveyedSite()
    site.variables["ovn_bridge_datapath_type"] = datapath
    site.ufw, site.differing = site.hosts, dict.fromkeys(("h2", "h3"), "chassis")
    monkeypatch.setattr(hosts.deployment, "is_new_chassis", lambda _site, name: name == "h3")
    assert "check_ports" in [step.entry for step in site.plan().plays["validation"].steps]
    asked = {}

    def survey(_name, arguments):
        asked.update(arguments["checks"][0]["args"]["tunnels"])
        blocking = [{"firewall": "ufw", "remedy": f"To allow the traffic, run: open {source}"} for source in asked]
        return {"checks": [{"result": {**CONVERGED, "blocking": blocking}}]}

    assert bool(hosts.check_ports(Context(site.site(host), survey))["refusal"]) == bool(sources)
    assert asked == {f"198.18.4.{number}": ["6081/udp"] for number in sources}
