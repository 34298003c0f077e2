# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the steps of the status playbook in this process, on a simulated full mesh of tunnels."""

from ansible_collections.overlay.ovn.plugins.module_utils.health.tunnels import reported_tunnels, with_peers
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import status
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state

from .planning import SurveyedSite
from .role_defaults import role_defaults


class InspectedSite(SurveyedSite):
    """A healthy site whose only gateway is h0, so that no tunnel has BFD."""

    def __init__(self, chassis, instances, count):
        super().__init__(chassis, instances, count)
        self.play["__common_play"] = ""
        self.variables.update(role_defaults("diagnostics"))
        self.tunnels = [
            {"chassis": host, "type": "geneve", "error": None, "local_ip": "", "remote_ip": address, "bfd": None}
            for host, address in self.addresses.items()
        ]
        # The hosts that drop all tunnel packets, and those that drop large packets.
        self.blocked, self.narrow = set(), set()
        # The sender and receiver of each test frame.
        self.frames = set()

    def status(self):
        """Return the JSON report."""
        run_state.start_playbook()
        once = self.hosts[:1]
        for step, where in (
            (status.read_databases, once),
            (status.inspect_host, self.hosts),
            (status.send_frames, self.hosts),
            (status.count_frames, self.hosts),
            (status.report, once),
        ):
            for host in where:
                step(Context(self.site(host), lambda name, arguments, host=host: getattr(self, f"_{name}")(host, arguments)))
        return run_state.load(status.VERDICT)["health"]

    def _networks_info(self, _host, _arguments):
        networks = [
            {
                **each,
                "base_name": f"overlay-{each['name']}",
                "mtu": 1442,
                "uplink_ipv4_address": "198.18.1.100",
                "uplink_ipv6_address": None,
                "active_chassis": "h0",
                "chassis": [{"name": "h0", "priority": 1}],
            }
            for each in self.variables["ovn_networks"]
        ]
        nics = [
            {
                "network": nic["network"],
                "instance": each["name"],
                "name": "eth0",
                "lsp": f"overlay-{nic['network']}-instance-{each['name']}-eth0",
                "hwaddr": "00:16:3e:00:00:01",
                "addresses": [nic["ipv4_address"]],
                "up": True,
                "chassis": each["host"],
            }
            for each in self.variables["ovn_instances"]
            for nic in each["nics"]
        ]
        return {
            "chassis": [{"name": host, "hostname": host, "tunnels": [f"geneve {address}"]} for host, address in self.addresses.items()],
            "networks": networks,
            "nics": nics,
            "evacuated": [],
            "findings": [],
            "drift": [],
            "health": [],
            "document": {},
        }

    def _sync_info(self, _host, _arguments):
        return {}

    def _survey(self, host, arguments):
        options = arguments["checks"][0]["args"]
        tunnels = [each for each in reported_tunnels(self.tunnels, options.get("peers")) if each["chassis"] != host]
        probed = with_peers(tunnels, options.get("peers"))
        return {
            "checks": [
                {
                    "item": "health",
                    "result": {
                        "errors": {},
                        "pings": [{"answered": True, "error": ""} for _ping in options["pings"]],
                        "switch": {
                            "tls": False,
                            "system_id": host,
                            "remote": ["tcp:198.18.4.1:6642"],
                            "addresses": [self.addresses[host]],
                            "foreign_addresses": [],
                            "tunnels": tunnels,
                        },
                        "paths": [
                            {
                                "chassis": each["chassis"],
                                "remote_ip": each["remote_ip"],
                                "overhead": 58,
                                "answers": True,
                                "failed_mtus": options["mtus"] if each["chassis"] in self.narrow else [],
                            }
                            for each in probed
                        ],
                        "forwarding": {
                            "has_flows": True,
                            "flow_restore_wait": False,
                            "conntrack": None,
                            "nics_down": {},
                            "ports": {},
                            "uplinks": {},
                            "counters": {each["remote_ip"]: 0 for each in probed},
                        },
                    },
                }
            ]
        }

    def _tunnel_info(self, host, arguments):
        if "since" not in arguments:
            self.frames.update((host, peer) for peer in arguments["peers"])
        silent = {"receiving": False, "answers_ping": True, "firewall": [], "ports": ["6081/udp"]}
        return {
            "running": True,
            "counters": arguments.get("since", {}),
            "tunnels": {
                peer: {"receiving": True} if (peer, host) in self.frames and host not in self.blocked else silent
                for peer in arguments["peers"]
            },
        }
