# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the prediction for a host without ovn-controller with what the nics module does there."""

import pytest

pytest.importorskip("ansible.cli")

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import nic_link
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import host_halves, nics_to_attach
from ansible_collections.overlay.ovn.plugins.module_utils.runtime.nested import perform_nested
from ansible_collections.overlay.ovn.plugins.modules.nics import TASK
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.nic_waits import would_wait
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.survey import without_nulls
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.nics import Nics

from ...support.planning import Inventory
from .conftest import ip

pytestmark = pytest.mark.once


@pytest.fixture(autouse=True)
def _prepare(host, monkeypatch, tmp_path):
    monkeypatch.setattr(run_state.C, "DEFAULT_LOCAL_TMP", str(tmp_path))
    host.run("bridge", name="br-int", datapath_type="netdev")


def instance(name, **nic):
    return {"name": name, "host": "h1", "nics": [{"network": "net0", **nic}]}


class Role:
    """The module calls of instance_nic, in a play whose module_defaults set partial."""

    def __init__(self, host, *instances, **variables):
        networks = [{"name": "net0", "ipv4_address": "10.9.0.1/24"}]
        inventory = Inventory({"h1": {"ansible_host": "198.18.0.11"}}, ovn_networks=networks, ovn_instances=list(instances), **variables)
        self.host, self.site = host, inventory.site("h1")
        self.nics = Nics(self.site).entries

    def call(self, arguments, check_mode=False):
        arguments = {"partial": True, **without_nulls(arguments), "ovs_connection": [self.host.server.endpoint]}
        try:
            return perform_nested(TASK, arguments, check_mode=check_mode)
        except OvnError:
            return {"failed": True}

    def run(self, must_fail):
        assert would_wait(Context(self.site, lambda _module, arguments: self.call(arguments, True)), False) == must_fail
        ports = [
            {"lsp": each["lsp"], "hwaddr": f"00:16:3e:00:00:{last}", "mtu": 1400, "guest_config": {"addresses": [f"10.9.0.{last}/24"]}}
            for last, each in enumerate(self.nics, 10)
        ]
        self.call({"nics": host_halves(self.nics)["h1"]["absent"]})
        result = self.call({"nics": nics_to_attach(self.nics, ports, False)["h1"]["here"], "wait": True, "wait_timeout": 1})
        assert bool(result.get("failed") or result["left_out"]) == must_fail

    def bring_up(self):
        self.run(must_fail=True)
        installed = ["external_ids", "insert", ["map", [["ovn-installed", "true"]]]]
        self.host.server.session().commit([{"op": "mutate", "table": "Interface", "where": [], "mutations": [installed]}])


def test_attached_nics_need_no_controller_even_if_an_interface_is_recreated(host, namespaces):
    instances = instance("a", netns=namespaces.add(), configure_netns=True), instance("b", type="tap"), instance("waits", type="docker")
    pool = {"name": "waits", "host": "h1", "network": "net0", "ipv4_range": "10.9.0.64/28", "size": 2}
    role = Role(host, *instances, ovn_container_pools=[pool])
    try:
        role.bring_up()
        role.run(must_fail=False)
        ip("link", "delete", nic_link(role.nics[0]["lsp"]))
        role.run(must_fail=False)
    finally:
        role.call({"nics": [each["gone"] for each in role.nics]})


def test_disabled_nics_and_missing_links_need_no_controller(host):
    Role(host, instance("a", type="tap", enabled=False), instance("b", type="link", host_name="link0")).run(must_fail=False)


def test_a_link_with_another_port_needs_the_controller(host):
    host.card("link0")
    old = instance("a", type="link", host_name="link0")
    Role(host, old).bring_up()
    Role(host, {**old, "state": "absent"}, {**old, "name": "b"}).run(must_fail=True)


def test_a_missing_namespace_counts_as_down(host):
    Role(host, instance("a", netns="missing")).run(must_fail=True)
