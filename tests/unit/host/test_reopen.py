# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A busy ovs-vswitchd does not leave an interface down that a task has recreated for an existing port."""

from __future__ import annotations

import os
import signal
import threading
import time

from ansible_collections.overlay.ovn.plugins.module_utils.host.links import executor
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.actions import SetLink
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.links import Links

from .conftest import DEADLINE, ip, reaches


def wait_until(condition):
    deadline = time.monotonic() + DEADLINE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def test_a_recreated_nic_is_up_although_vswitchd_saw_it_down(host, namespaces, monkeypatch):
    host.run("bridge", name="br-int", datapath_type="netdev")
    ip("address", "add", "10.9.0.1/24", "dev", "br-int")
    ip("link", "set", "br-int", "up")
    nic = {"iface_id": "overlay-net1-instance-c1-eth0", "netns": namespaces.add()}
    name = host.run("nic", **nic)["name"]
    ip("link", "delete", name)
    # As after a reboot, the port waits for its interface.
    host.daemon.stop()
    host.daemon.start()
    pid = int(host.daemon.pidfile.read_text())
    resume = threading.Timer(1, os.kill, [pid, signal.SIGCONT])

    def set_link(links, action):
        if action.name == name and action.up:
            wait_until(lambda: "PROMISC" in ip("link", "show", name))
            time.sleep(0.2)
            os.kill(pid, signal.SIGSTOP)
            resume.start()
        Links.set(links, action)

    monkeypatch.setitem(executor.VERBS, SetLink, set_link)
    host.run("nic", **nic)
    resume.join()

    assert name in ip("link", "show", "up")
    ip("-n", nic["netns"], "address", "add", "10.9.0.2/24", "dev", "eth0")
    assert reaches(nic["netns"], "10.9.0.1")
