# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run planning steps in this process, with Ansible's own inventory and templating, and with simulated module results."""

from __future__ import annotations

from ansible import template
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import port
from ansible_collections.overlay.ovn.plugins.module_utils.reconcile.summary import NOTHING
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import networks, site, survey
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.work import SitePlan
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from .cloud import ACL, UPLINK, instance, network

trusted = getattr(template, "trust_as_template", str)
CONVERGED = {"changed": False, "registered": True, "stale": [], "replaced": [], "down": [], "left_out": [], "addresses": []}
AUTHORITIES = {name: f"-----BEGIN CERTIFICATE-----{name}-----END CERTIFICATE-----\n" for name in ("central", "chassis")}
PKI = {
    "authorities": {name: {"certificate": pem, "written": 0, "given": False} for name, pem in AUTHORITIES.items()},
    "trusted": {name: [pem] for name, pem in AUTHORITIES.items()},
    "retired": [],
}
CLUSTER = {
    "databases": [
        {
            "name": name,
            "model": "standalone",
            "has_rows": True,
            "running": True,
            "remotes": [],
            "servers": [],
            **dict.fromkeys(("cluster_id", "server_id", "address"), ""),
            **dict.fromkeys(("status", "role", "term", "leader")),
            "connections": [{"target": f"pssl:{port}:198.18.4.1", "role": role, "inactivity_probe": 60000, "owner": "overlay.ovn.central"}],
        }
        for name, port, role in (("OVN_Northbound", 6641, ""), ("OVN_Southbound", 6642, "ovn-controller"))
    ],
    "behind": [],
    "findings": [],
    "ready": True,
    "guarded": None,
    "has_certificate": True,
    "sources": [],
}


class Inventory:
    """Chassis with their host variables, of which the first is also the central host."""

    def __init__(self, chassis, **variables):
        run_state.start_playbook()
        self.loader = DataLoader()
        self.inventory = InventoryManager(self.loader, parse=False)
        self.hosts, self.active = list(chassis), list(chassis)
        for group, members in (("ovn_chassis", self.hosts), ("ovn_central", self.hosts[:1])):
            self.add_group(group, members)
        for host, own in chassis.items():
            self.inventory.get_host(host).vars.update(own)
        self.variables = self.inventory.groups["all"].vars
        self.variables.update(variables)
        self.manager = VariableManager(self.loader, self.inventory)
        self.hostvars = HostVars(self.inventory, self.manager, self.loader)
        # Variables that tasks see, but hostvars does not.
        self.play = {"ansible_check_mode": False, "ansible_run_tags": ["all"]}

    def add_group(self, group, members):
        self.inventory.add_group(group)
        for host in members:
            self.inventory.add_host(host, group)
        self.inventory.reconcile_inventory()

    def site(self, host=None):
        """Return the settings as a task sees them on a host, by default on the first."""
        variables = {
            **self.hostvars.raw_get(host or self.hosts[0]),
            "hostvars": self.hostvars,
            "ansible_play_hosts": self.active,
            "ansible_play_hosts_all": self.hosts,
            "ansible_play_batch": self.active,
            **self.play,
        }
        return Site(Variables(variables, template.Templar(self.loader, variables)))


class SurveyedSite(Inventory):
    """A site with externally managed databases. It matches its inventory, except for what a test puts into `differing` and `change`."""

    def __init__(self, chassis=4, instances=4, count=1):
        addresses = {f"h{number}": f"198.18.{number // 200 + 4}.{number % 200 + 1}" for number in range(chassis)}
        super().__init__(
            {host: {"ansible_host": address} for host, address in addresses.items()},
            # Externally managed databases require this. ManagedSite has TLS.
            ovn_tls=False,
            ovn_uplinks=[UPLINK],
            ovn_network_acls=[ACL],
            ovn_networks=[network(number) for number in range(count)],
            ovn_instances=[instance(number, chassis, count) for number in range(instances)],
        )
        self.inventory.get_host("h0").vars["ovn_manage_services"] = False
        self.add_group("ovn_gateways", self.hosts[:3])
        self.play["__common_play"] = "survey"
        # The type of check that differs, by host, and the result of the networks module.
        self.differing, self.change, self.evacuated, self.task_tags = {}, {"plan": NOTHING}, [], []
        self.ufw = []
        self.addresses = addresses

    def plan(self):
        """Run the steps of the survey role, and return the plan."""
        run_state.start_playbook()
        once = self.active[:1]
        for step, where in (
            (survey.validate, once),
            (survey.read, self.active),
            (networks.validate, once),
            (survey.select, once),
            (survey.compare, self.active),
            (site.create, once),
        ):
            for host in where:
                step(
                    Context(
                        self.site(host), lambda name, arguments, host=host: getattr(self, f"_{name}")(host, arguments), tags=self.task_tags
                    )
                )
        # Otherwise the test process prints a summary when it exits.
        run_state.discard(journal.UNREPORTED)
        return SitePlan.load()

    def _networks_info(self, _host, _arguments):
        chassis = [{"name": host, "registered": True, "evacuated": host in self.evacuated, "remote": False} for host in self.hosts]
        nics = [
            {"instance": each["name"], "requested_chassis": each["host"], **each["nics"][0]} for each in self.variables["ovn_instances"]
        ]
        return {"document": {"network_nics": nics}, "membership": {"chassis": chassis, "gateways": [], "evacuated": self.evacuated}}

    def _networks(self, _host, arguments):
        ports = [port({}, each["network"], each["instance"], each["name"]) for each in arguments["network_nics"]]
        return {**self.change, "network_nics": [{"lsp": name, "hwaddr": "00:16:3e:00:00:01", "mtu": 1442} for name in ports]}

    def _survey(self, host, arguments):
        own = [self.addresses[host]] if host in self.addresses else []
        firewall = {"changed": False, "addresses": own, "hosts": list(self.addresses.values()), "forwards": False}
        results = {"pki_info": PKI, "cluster_info": CLUSTER, "underlay_firewall": firewall}
        return {
            "firewall": host in self.ufw,
            "optional_roles": [
                check["stage"]
                for check in arguments["checks"]
                if "stage" in check and check["type"] in ("underlay_firewall", "uplink_failover", "backup_timer")
            ],
            "checks": [
                {**check, "converged": check["type"] != self.differing.get(host), "result": results.get(check["type"], CONVERGED)}
                for check in arguments["checks"]
            ],
        }


class ManagedSite(SurveyedSite):
    """A site with all defaults: the collection manages the databases, which use TLS."""

    def __init__(self, chassis=4, instances=4, count=1):
        super().__init__(chassis, instances, count)
        del self.variables["ovn_tls"], self.inventory.get_host("h0").vars["ovn_manage_services"]
