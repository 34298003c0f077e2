# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of playbooks/inventory.example as the settings of a task, without running Ansible."""

from __future__ import annotations

from pathlib import Path

import yaml

from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables

EXAMPLE = Path(__file__).parents[2] / "playbooks/inventory.example"
HOSTS = ["host1", "host2", "host3"]


def example_variables():
    return yaml.safe_load((EXAMPLE / "group_vars/ovn.yml").read_text())


def example_site(variables, groups=(), **host_variables):
    groups = {"all": HOSTS, "ovn_central": HOSTS[:1], "ovn_chassis": HOSTS, "ovn_gateways": HOSTS[:2], **dict(groups)}
    hostvars = {
        host: {
            "inventory_hostname": host,
            "ansible_host": f"198.18.0.1{host[-1]}",
            "groups": groups,
            **variables,
            "group_names": [name for name in groups if host in groups[name]],
            **host_variables.get(host, {}),
        }
        for host in groups["all"]
    }
    return Site(
        Variables(
            {
                **hostvars["host1"],
                "hostvars": hostvars,
                "ansible_play_hosts": HOSTS,
                "ansible_play_hosts_all": HOSTS,
                "playbook_dir": ".",
                "ansible_run_tags": ["all"],
                "ansible_skip_tags": [],
                "common_offline": True,
            }
        )
    )
