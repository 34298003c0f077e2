# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names and addresses that are equal in most fixtures, but not on real sites."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import port
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.ipsec.feature import Ipsec
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.underlay_firewall.layout import read_layout
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.required_ports import required_ports
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.service_plan import plan_pings
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site

from ....support.cloud import UPLINK
from ....support.planning import SurveyedSite
from ....support.status import InspectedSite

pytestmark = pytest.mark.once
NIC = {"network": "net0", "name": "ens3", "netns": "sandbox", "host_name": "veth-web", "ipv4_address": "10.10.0.8"}
PORT = "overlay-net0-instance-4711-ens3"
# Two tenants have an instance with the same name.
NAMESAKES = [
    {
        "name": "web",
        "id": f"tenant{n}",
        "host": f"h{n}",
        "nics": [{"network": f"net{n}", "netns": f"ns{n}", "ipv4_address": f"10.1{n}.0.8"}],
    }
    for n in range(2)
]


def facts(number):
    """The management interface has the default route, and the tunnel interface has a smaller MTU."""
    management, tunnel = f"198.18.4.{number + 1}", f"198.18.9.{number + 1}"
    return {
        "hostname": f"server{number}",
        "default_ipv4": {"address": management, "interface": "eno1"},
        "all_ipv4_addresses": [management, tunnel],
        "interfaces": ["eno1", "br-vpn"],
        "eno1": {"ipv4": {"address": management}, "mtu": 1500},
        "br_vpn": {"ipv4": {"address": tunnel}, "mtu": 1400},
    }


class DistinctSite(SurveyedSite):
    """No two names or addresses of a host, an uplink or an instance are equal. The modules' arguments are recorded."""

    def __init__(self):
        super().__init__(chassis=2)
        for number, host in enumerate(self.hosts):
            self.inventory.get_host(host).vars.update(ovn_system_id=f"node-{number}", ovn_encap_ip=f"198.18.9.{number + 1}")
            self.manager.set_host_facts(host, {f"ansible_{name}": value for name, value in facts(number).items()})
        self.inventory.get_host("h1").vars["ovn_uplink_parents"] = {"UPLINK": {"parent": "bond0", "bridge": "br-ex"}}
        self.variables["ovn_instances"] = [{"name": "web", "id": "4711", "host": "h1", "nics": [NIC]}]
        self.variables["ovn_network_forwards"] = [{"network": "net0", "host": "h1", "listen_address": "198.18.4.2"}]
        self.arguments = {}

    def _networks_info(self, host, arguments):
        result = super()._networks_info(host, arguments)
        for number, chassis in enumerate(result["membership"]["chassis"]):
            chassis["name"] = f"node-{number}"
        return {**result, "document": {}}

    def _networks(self, _host, arguments):
        self.arguments["networks"] = arguments
        ports = [port({}, each["network"], each["instance_id"], each["name"]) for each in arguments["network_nics"]]
        return {**self.change, "network_nics": [{"lsp": name, "hwaddr": "00:16:3e:00:00:01", "mtu": 1342} for name in ports]}

    def _survey(self, host, arguments):
        self.arguments.update({(host, each["type"]): each["args"] for each in arguments["checks"]})
        return super()._survey(host, arguments)


def pick(values, *keys):
    return tuple(values[key] for key in keys)


def test_each_module_gets_the_name_that_it_needs():
    site = DistinctSite()
    site.plan()
    networks = site.arguments["networks"]
    assert pick(networks["networks"][0], "network", "encap_mtu") == ("UPLINK", 1400)
    assert pick(networks["networks"][0], "chassis", "chassis_standby") == (["node-1"], ["node-0"])  # h1 publishes a port
    assert networks["network_forwards"][0]["host"] == "node-1"
    assert networks["underlay"]["encap_mtu"] == 1400
    assert pick(networks["network_nics"][0], "instance", "instance_id", "name", "requested_chassis") == ("web", "4711", "ens3", "node-1")
    assert pick(site.arguments["h1", "chassis"], "system_id", "encap_ip") == ("node-1", ["198.18.9.2"])
    assert site.arguments["h0", "uplink"]["parent"] == UPLINK["parent"]
    assert pick(site.arguments["h1", "uplink"], "name", "parent", "bridge") == ("UPLINK", "bond0", "br-ex")
    assert pick(site.arguments["h1", "nics"]["nics"][0], "iface_id", "name", "guest_name", "netns") == (PORT, "veth-web", "ens3", "sandbox")


def test_tunnels_and_databases_use_their_own_addresses():
    inventory = DistinctSite()
    inventory.variables.update(ovn_tls=True, ovn_ipsec=True)
    inventory.inventory.get_host("h0").vars.update(ovn_manage_services=True, ovn_central_address="198.18.7.1")
    site = inventory.site()
    assert site.db.southbound == ["ssl:198.18.7.1:6642"]
    Ipsec(site).save_plan()
    assert Ipsec(site).peers == ["198.18.9.2"]
    ports = required_ports(site.hostvars, site.hosts.chassis, site.db.central["addresses"], True)
    assert ports["h1"] == {"198.18.9.1": ["6081/udp"]}
    assert read_layout(site, inventory.hosts).addresses == ["198.18.4.1", "198.18.4.2", "198.18.7.1", "198.18.9.1", "198.18.9.2"]


@pytest.mark.parametrize("former", [[], [{**NAMESAKES[0], "host": "h1", "state": "absent"}]], ids=["namesakes", "former host"])
def test_status_tells_items_with_the_same_name_apart(former):
    namespaces = {}

    class Tenants(InspectedSite):
        def _networks_info(self, host, arguments):
            info = super()._networks_info(host, arguments)
            return {**info, "nics": info["nics"][:2]}

        def _survey(self, host, arguments):
            namespaces[host] = list(arguments["checks"][0]["args"].get("namespaces", {}).values())
            return super()._survey(host, arguments)

    site = Tenants(2, 0, 2)
    site.variables["ovn_instances"] = NAMESAKES + former
    assert site.status()["findings"] == []
    assert namespaces == {"h0": ["ns0"], "h1": ["ns1"]}


def test_instances_with_the_same_name_each_ping_the_gateway_of_the_uplink():
    site = InspectedSite(2, 0, 2)
    site.variables["ovn_instances"] = NAMESAKES
    info = {**site._networks_info("h0", {}), "document": {"uplinks": [UPLINK], "networks": site.variables["ovn_networks"]}}
    for each in info["networks"]:
        each["hwaddr"] = "00:16:3e:00:00:02"
    probes = [{"network": each["name"], "path": {}} for each in info["networks"]]
    pings = plan_pings(Site(info, {}, {}, {}, {"probes": probes}), NAMESAKES, [], [])
    assert {host: [each["netns"] for each in planned] for host, planned in pings.items()} == {"h0": ["ns0"], "h1": ["ns1"]}
