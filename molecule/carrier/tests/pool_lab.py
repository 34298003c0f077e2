# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A health-checked pool with a backend on each host, which the pool benchmark also uses."""

import json
from pathlib import Path

from carrier_lab import play
from lab import CHASSIS, PROGRAMS, comes_true, host, install_programs

ADDRESS = "198.18.1.100"
VARIABLES = ("-e", f"@{Path(__file__).parents[1] / 'vars/pool.yml'}")
UNIT = f"""\
[Service]
ExecStart=ip netns exec {{name}} python3 {PROGRAMS}/listen.py {{host}} 8080
Restart=always
RestartSec=2
[Install]
WantedBy=multi-user.target
"""


def deploy():
    play("site.yml", *VARIABLES)
    start_servers()


def start_servers():
    """Each backend answers with the name of its host, also after a boot."""
    install_programs("outside", *CHASSIS)
    for name in CHASSIS:
        host(name).check_output("printf %%s %s > /etc/systemd/system/web.service", UNIT.format(name=name.replace("host", "web"), host=name))
        host(name).check_output("systemctl daemon-reload && systemctl enable --now web")


def answers():
    """Return the hosts that answer 30 connections from the outside, and the first word of any error."""
    output = host("outside").check_output(f"python3 {PROGRAMS}/knock.py any 3" + f" tcp,{ADDRESS},80" * 30)
    return {each.partition(" ")[0] for each in json.loads(output)}


def served_by(names, seconds=60):
    return comes_true(lambda: answers() == set(names), seconds)


def active_northd():
    return [name for name in CHASSIS if "active" in host(name).run("ovn-appctl -t ovn-northd status").stdout]


def leaders(short):
    """Return the hosts that lead the database nb or sb."""
    command = f"ovn-appctl -t /run/ovn/ovn{short}_db.ctl cluster/status OVN_{'North' if short == 'nb' else 'South'}bound"
    return [name for name in CHASSIS if "Role: leader" in host(name).run(command).stdout]


def activate_northd(name):
    others = [each for each in CHASSIS if each != name]
    for each in others:
        host(each).check_output("ovn-appctl -t ovn-northd pause")
    try:
        assert comes_true(lambda: active_northd() == [name])
    finally:
        for each in others:
            host(each).check_output("ovn-appctl -t ovn-northd resume")
