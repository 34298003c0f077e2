# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One site in five forms. The inventory calls the hosts n1 to n3, but their host names and chassis names are host1 to host3."""

from __future__ import annotations

import json

from lab import STATE, underlay, variables

FORMS = ("literal", "facts", "imported", "ini", "exported")
HOSTS = {f"n{number}": f"host{number}" for number in (1, 2, 3)}
GROUPS = {"ovn_central": list(HOSTS), "ovn_chassis": list(HOSTS), "ovn_gateways": ["n1", "n2"], "ovn_dns": ["n3"]}
CONNECTION = {"ansible_connection": "lab", "ansible_python_interpreter": "/usr/bin/python3", "ansible_pipelining": True}


def instance(name, host, number):
    return {
        "name": name,
        "host": host,
        "nics": [{"network": "net1", "netns": name, "configure_netns": True, "ipv4_address": f"10.10.1.{number}"}],
    }


def acl(port):
    return {"name": "web", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": str(port)}]}


SITE = {
    "ovn_bridge_datapath_type": "netdev",
    "ovn_metrics": True,
    "ovn_metrics_interval": 3600,
    "ovn_central_backup_schedule": "yearly",
    "ovn_uplinks": variables()["ovn_uplinks"],
    "ovn_network_acls": [acl(80)],
    "ovn_networks": [
        variables()["ovn_networks"][0],
        {
            **variables()["ovn_networks"][1],
            "tunnels": [{"name": "far", "protocol": "vxlan", "id": 7, "group": "239.0.0.1", "interface": "br-underlay"}],
        },
    ],
    "ovn_instances": [instance("a1", "n1", 11), instance("a2", "n2", 12)],
    "ovn_dns_auto_update": False,  # the dns playbook must find work
    "ovn_dns_zones": [{"name": "lab.example", "dns_nameservers": ["ns.lab.example"]}],
}
FROM_FACTS = {
    "ovn_system_id": "{{ ansible_facts.hostname }}",
    "ovn_encap_ip": "{{ underlay }}",
    "ovn_central_address": "{{ underlay }}",
    "underlay": "{{ ansible_facts.all_ipv4_addresses | select('match', '198.18.0.') | first }}",
    # Without facts, these two have a wrong value instead of none.
    "ovn_metrics": "{{ ansible_facts.os_family | default('') == 'Debian' }}",
    "ovn_bridge_datapath_type": "{{ 'netdev' if ansible_facts.virtualization_role is defined else 'system' }}",
}


def command(form, directory, playbook, changes=None):
    """Write the site with some changed variables to an empty directory, and return the command that runs a playbook on it."""
    settings, groups, target = {**SITE, **(changes or {})}, GROUPS, f"overlay.ovn.{playbook}"
    hosts = {name: {"lab_pidfile": str(STATE / underlay(host) / "pid"), "ansible_host": underlay(host)} for name, host in HOSTS.items()}
    if form == "facts":
        settings.update(FROM_FACTS)
    elif form == "imported":
        groups = {name.replace("ovn", "east"): members for name, members in GROUPS.items()}
        imported = {
            **settings,
            **{f"{name}_group": name.replace("ovn", "east") for name in GROUPS},
            "ovn_system_id": "{{ prefix }}{{ inventory_hostname[1:] }}",
            "prefix": "host",
        }
        (directory / "play.yml").write_text(json.dumps([{"import_playbook": target, "vars": imported}]))
        # The import takes precedence over the inventory.
        settings, target, hosts["n2"]["ovn_metrics"] = {}, str(directory / "play.yml"), False
    else:
        for name, host in HOSTS.items():
            hosts[name]["ovn_system_id"] = host
    inventory = {"ini": _ini, "exported": _exported}.get(form, _yaml)(directory, hosts, groups, {**CONNECTION, **settings})
    return ["ansible-playbook", "--inventory", str(inventory), target]


def _yaml(directory, hosts, groups, settings):
    children = {name: {"hosts": dict.fromkeys(members)} for name, members in groups.items()}
    (directory / "hosts.yml").write_text(json.dumps({"all": {"hosts": hosts, "children": children, "vars": settings}}))
    return directory / "hosts.yml"


def _ini(directory, hosts, groups, settings):
    lists = {name: value for name, value in settings.items() if isinstance(value, (list, dict))}
    lines = [" ".join([name, *(f"{key}={value}" for key, value in own.items())]) for name, own in hosts.items()]
    lines += [line for name, members in groups.items() for line in (f"[{name}]", *members)]
    lines += ["[all:vars]", *(f"{name}={'yes' if value is True else value}" for name, value in settings.items() if name not in lists)]
    (directory / "hosts.ini").write_text("\n".join(lines))
    (directory / "group_vars").mkdir()
    (directory / "group_vars/ovn_chassis.yml").write_text(json.dumps(lists))
    return directory / "hosts.ini"


def _exported(directory, hosts, groups, settings):
    """AWX passes a script with its own order of hosts and keys. Here the first host does not belong to the site."""
    data = {
        "all": {"hosts": ["aaa", *reversed(hosts)]},
        "ovn": {"children": list(groups), "vars": settings},
        **{name: {"hosts": members[::-1]} for name, members in groups.items()},
        "_meta": {"hostvars": {**hosts, "aaa": {**CONNECTION, "lab_pidfile": str(directory / "missing")}}},
    }
    (directory / "hosts").write_text(f"#!/usr/bin/env python3\nprint({json.dumps(data, sort_keys=True)!r})\n")
    (directory / "hosts").chmod(0o755)
    return directory / "hosts"
