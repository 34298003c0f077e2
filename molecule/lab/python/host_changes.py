# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare what a deployment changed on a lab host with guide_host_changes.rst."""

from __future__ import annotations

import re
from fnmatch import fnmatchcase

from guides import GUIDES
from lab import host

# For each label of the page, the command that prints one item per line. A tab separates the name from a state that can change.
COMMANDS = {
    "Packages": "apt-mark showmanual",
    "Files": r"find / -xdev \( -path /tmp -o -name __pycache__ \) -prune -o -type f -printf '%p\t%T@\n' -o -type l -printf '%p\t%l\n'",
    "Units": "systemctl list-units --plain --no-legend --state=active --type=service,timer,socket,path | cut -d ' ' -f 1",
    "Sysctls": r"sysctl --all --pattern '^net\.(ipv[46]|bridge)\.' | sed 's/ = /\t/'",
    "Firewall": "! command -v nft >/dev/null || nft list tables | cut -d ' ' -f 2-",
    "Interfaces": "ls /sys/class/net",
}
# The effects of the package manager and the packages' dependencies, and of Ansible, systemd and the lab.
IGNORED = {
    "Files": """
        /etc/alternatives/* /etc/group* /etc/gshadow* /etc/passwd* /etc/shadow* /etc/ld.so.cache /etc/rc?.d/* /usr/lib/ocf/*
        /usr/sbin/ovs-vswitchd /var/cache/* /var/lib/apt/* /var/lib/dpkg/* /var/lib/libuuid/* /var/lib/systemd/* /var/log/alternatives.log
        /var/log/apt/* /var/log/dpkg.log /var/log/journal/* /var/log/lab-* /root/.ansible/*
    """,
    "Units": "dbus.* lab-* systemd-* uuidd.* ovn-[ns]b-ovsdb.service",
    "Interfaces": "br-underlay ovs-netdev",
}
EDITED_CONFFILES = r"dpkg-query -Wf '${Conffiles}\n' | awk 'NF { print $2, $1 }' | md5sum --check --quiet | cut -d : -f 1"
UNIT_FILE = re.compile(r"/etc/systemd/system/.*\.(service|socket|timer|path)")
# The sections that apply to the first host of both the quick start and the tutorial.
FIRST_HOST = ("Central host", "CA host", "Scheduled backups", "Chassis", "Underlay firewall", "Uplink", "Instance NIC")


def snapshot(name):
    """Return the state of each item on a host, by label."""
    lines = {title: host(name).check_output(command).splitlines() for title, command in COMMANDS.items()}
    return {title: dict(line.partition("\t")[::2] for line in some) for title, some in lines.items()}


def differences(name, before, sections, ignored=()):
    """Return the changes since the snapshot `before` that the page's `sections` lack, and their items that did not change."""
    documented, found = _documented(sections), []
    for title, items in _changes(name, before).items():
        items = [item for item in items if not any(fnmatchcase(item, each) for each in (*IGNORED.get(title, "").split(), *ignored))]
        patterns = {each: _pattern(each) for each in documented[title]}
        found += [f"{title}: {item} is not on the page" for item in items if not any(each.fullmatch(item) for each in patterns.values())]
        found += [f"{title}: {each} is not on {name}" for each, pattern in patterns.items() if not any(map(pattern.fullmatch, items))]
    return found


def _changes(name, before):
    after = snapshot(name)
    changed = {title: {item for item, dummy in after[title].items() ^ before[title].items()} for title in COMMANDS}
    packaged = set(host(name).check_output("cat /var/lib/dpkg/info/*.list").splitlines())
    edited = set(host(name).check_output(EDITED_CONFFILES).splitlines())
    units = {path for path in changed["Files"] if UNIT_FILE.fullmatch(path)}
    changed["Units"] |= {path.rpartition("/")[2] for path in units}
    changed["Files"] -= units | (packaged - edited)
    # The settings of a new interface have no previous value.
    changed["Sysctls"] = {f"{key}={after['Sysctls'].get(key)}" for key in changed["Sysctls"] if key in before["Sysctls"]}
    return {title: sorted(items) for title, items in changed.items()}


def _documented(sections):
    """Return the literals in the labelled list items of the sections."""
    parts = re.split(r"^(.+)\n[-~]{3,}$", (GUIDES / "guide_host_changes.rst").read_text(), flags=re.MULTILINE)
    texts = dict(zip(parts[1::2], parts[2::2]))
    found = {title: [] for title in COMMANDS}
    for section in sections:
        for title, text in re.findall(r"^\* \*\*(\w+):\*\*(.*(?:\n  .*)*)", texts[section], re.MULTILINE):
            found[title] += re.findall("``(.+?)``", text)
    return found


def _pattern(item):
    return re.compile(re.escape(item).replace("ID", "[0-9a-f]+").replace("NAME", r"[\w-]+") + (".+" if item.endswith("/") else ""))
