# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Learned MAC addresses outlast version pinning, with a real ovn-northd."""

import signal
import subprocess
import threading
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import Places
from ansible_collections.overlay.ovn.plugins.module_utils.health import deployment
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.networks import ARGUMENTS, run_networks
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import steps
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.system import Progress

from ...support.cloud import ACL, UPLINK, Cloud, network
from ..features.interconnect.conftest import eventually

pytestmark = pytest.mark.each_release
OURS, TUNED, EDITED, FOREIGN = "overlay-net0-lr", "overlay-net1-lr", "overlay-net2-lr", "foreign"
THRESHOLD = "options:mac_binding_age_threshold"


class Site:
    def __init__(self, cloud):
        self.cloud, self.servers = cloud, {"nb": cloud.northbound, "sb": cloud.northd.southbound}

    def ctl(self, database, command):
        prefix = [f"ovn-{database}ctl", f"--db={self.servers[database].endpoint}", "--timeout=60"]
        return subprocess.check_output([*prefix, *command.split()], text=True).replace('"', "").split()

    def apply(self):
        options = {
            "uplinks": [UPLINK],
            "network_acls": [ACL],
            "networks": [network(number) for number in range(3)],
            "wait": "sb",
            **{f"{name}_connection": [server.endpoint] for name, server in self.servers.items()},
        }
        return run_networks({**{name: option.get("default") for name, option in ARGUMENTS.items()}, **options}, False)["changed"]

    def step(self, name, check_mode=False):
        defaults = {name: option.get("default") for name, option in steps.ARGUMENTS.items()}
        options = {"step": name, "central": True, "progress_file": str(self.cloud.folder / "upgrade.json")}
        return steps.run_upgrade_step({**defaults, **options}, check_mode)["changed"]

    def thresholds(self):
        return [self.ctl("nb", f"get Logical_Router {router} {THRESHOLD}")[0] for router in (OURS, TUNED, EDITED, FOREIGN)]

    def learn_long_ago(self, *addresses, port=f"{OURS}-lrp-ext"):
        (datapath,) = self.ctl("sb", f"--bare --columns=datapath find Port_Binding logical_port={port}")
        row = {"logical_port": port, "datapath": ["uuid", datapath], "timestamp": 1}
        with self.servers["sb"].session() as session:
            session.commit([{"op": "insert", "table": "MAC_Binding", "row": {**row, "ip": address}} for address in addresses])
        self.recompute()

    def recompute(self):
        self.ctl("nb", "--wait=sb lr-add temporary")
        self.ctl("nb", "--wait=sb lr-del temporary")

    def learned(self):
        return self.ctl("sb", "--bare --columns=ip list MAC_Binding")


@pytest.fixture
def site(short_path, schema_root, monkeypatch):
    def places(_params, database):
        server = created.servers[steps.DATABASES[database]]
        return Places(database, Path(), Path(), server.file.with_suffix(".sock"), Path(), 60)

    created = Site(Cloud(short_path, schema_root, hosts=1, instances=0))
    monkeypatch.setattr(steps, "places", places)
    try:
        created.apply()
        created.ctl("nb", f"set Logical_Router {TUNED} {THRESHOLD}=600 -- create Logical_Router name={FOREIGN} {THRESHOLD}=300")
        yield created
    finally:
        created.cloud.stop()


@pytest.mark.parametrize("last_step", ["resume_aging", "record_pinning"])
def test_a_binding_outlasts_the_pause_and_its_end(site, last_step):
    assert not site.step(last_step)
    assert [site.step("pause_aging", check_mode) for check_mode in (True, False, False)] == [True, True, False]
    assert site.thresholds() == ["0", "600", "0", "300"]
    assert not site.apply()
    site.learn_long_ago("198.18.1.1")
    site.ctl("nb", f"set Logical_Router {EDITED} {THRESHOLD}=900")
    assert [site.step(last_step, check_mode) for check_mode in (True, False, False)] == [True, True, False]
    site.recompute()
    assert (site.thresholds(), site.learned()) == (["300", "600", "900", "300"], ["198.18.1.1"])
    assert not site.apply()


def test_a_pause_is_abandoned_unless_an_upgrade_is_unfinished(site):
    folder = site.cloud.folder
    (folder / "ovnnb_db.sock").symlink_to(site.servers["nb"].file.with_suffix(".sock"))

    def is_abandoned():
        defaults = {name: option.get("default") for name, option in deployment.ARGUMENTS.items()}
        options = {"contents": "local", "run_folder": folder, "ovs_connection": [], "upgrade_progress_file": folder / "upgrade.json"}
        return deployment.run_deployment({**defaults, **options}, True)["contents"]["abandoned_pause"]

    assert not is_abandoned()
    site.step("pause_aging")
    assert is_abandoned()
    Progress(active=True).save(str(folder / "upgrade.json"))
    assert not is_abandoned()
    site.step("finish")
    assert is_abandoned()
    site.step("record_pinning")
    assert not is_abandoned()


def test_many_bindings_outlast_a_busy_northd(site):
    site.step("pause_aging")
    site.ctl("nb", f"--wait=sb lrp-add {OURS} own 02:00:00:00:00:01 fd42:99::1/64")
    addresses = [f"fd42:99::1:{number:x}" for number in range(1000)]
    site.learn_long_ago(*addresses, port="own")
    northd = site.cloud.northd.process
    northd.send_signal(signal.SIGSTOP)
    threading.Timer(2, northd.send_signal, [signal.SIGCONT]).start()
    site.step("resume_aging")
    site.recompute()
    assert len(site.learned()) == len(addresses)


def test_bindings_of_other_routers_are_not_renewed(site):
    site.step("pause_aging")
    site.ctl("nb", f"--wait=sb set Logical_Router {TUNED} {THRESHOLD}=0")
    site.learn_long_ago("198.18.1.1", port=f"{TUNED}-lrp-ext")
    site.step("resume_aging")
    assert site.ctl("sb", "--bare --columns=timestamp list MAC_Binding") == ["1"]
    assert site.thresholds() == ["300", "0", "300", "300"]


def test_bindings_expire_again_afterwards(site):
    site.step("pause_aging")
    site.recompute()
    site.step("resume_aging")
    site.learn_long_ago("198.18.1.1")
    eventually(lambda: not site.learned())
