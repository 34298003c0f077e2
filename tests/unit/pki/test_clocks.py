# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The pki role with wrong clocks, on three central hosts. host1 stores the CAs."""

import time
from contextlib import contextmanager, nullcontext
from functools import partial
from unittest.mock import patch

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.pki import batch, info
from ansible_collections.overlay.ovn.plugins.module_utils.pki.openssl import objection
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.pki import inspect, select_ca_host
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings import pki as settings
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ...support.aged_certificates import age
from ...support.pki import Pki, filled
from ...support.planning import Inventory

pytestmark = pytest.mark.once
HOSTS = ("host1", "host2", "host3")


@contextmanager
def clock(days):
    with patch("time.time", return_value=time.time() + days * 86400):
        yield


class Cluster:
    def __init__(self, folder, central=HOSTS):
        self.central = central
        self.folder, self.ca, self.errors = folder, Pki(folder / "host1"), {}
        self.inventory = Inventory({name: {"ansible_host": f"198.18.0.1{name[-1]}"} for name in HOSTS}, ovn_tls=True)
        self.inventory.add_group("ovn_central", central)
        self.inventory.add_group("ovn_clients", HOSTS)

    def on(self, host):
        return clock(self.errors.get(host, 0))

    def plan(self, rotation=""):
        results = []
        for host in self.central:
            folders = {"folder": str(self.folder / host), "authorities_folder": str(self.folder / host / "authorities")}
            with self.on(host):
                results.append({**info.run_pki_info(filled(info.ARGUMENTS, **folders), True), "item": host})
        select_ca_host(Context(self.inventory.site(), None, {"results": results, "rotation": rotation}))
        return settings.Pki(self.inventory.site()).plan

    def inspect(self, **options):
        def module(host, name, arguments):
            with self.on(host):
                certificates = {each: {"differs": True, "usable": True, "reason": ""} for each in arguments.get("certificates", ())}
                return {"time": int(time.time())} if name == "pki_info" else {"certificates": certificates}

        for host in HOSTS:
            inspect(Context(self.inventory.site(host), partial(module, host), options))

    def site(self, **options):
        """Do what the role does for the central certificates. Return the hosts that got a new one, and those that warned."""
        if (plan := self.plan())["missing"]:
            with self.on("host1"):
                for name in info.NAMES:
                    self.ca.authority(name, renew=name in plan.get("early", ()))
            self.plan()
        self.inspect()
        before, warned = self.certificates(), []
        for host in HOSTS:
            arguments = {**settings.Pki(self.inventory.site(host)).certificates["central"], "folder": str(self.folder / host / "central")}
            if request := self._run(host, {**arguments, **options})["certificates"]["central"]["request"]:
                with self.on("host1"):
                    signed = self.ca.authority(requests=[request])["signed"][host]
                warned += [host] * bool(self._run(host, {**arguments, **options, "certificate": signed}).get("warnings"))
        return [host for host, pem in self.certificates().items() if pem != before.get(host)], warned

    def _run(self, host, arguments):
        with self.on(host):
            return batch.run_certificates({"certificates": {"central": arguments}}, False)

    def certificates(self, name="cert.pem"):
        return {host: file.read_text() for host in HOSTS if (file := self.folder / host / "central/current" / name).exists()}

    def has_quorum(self):
        """Return whether every member accepts every certificate at the true time."""
        trusted = self.certificates("ca.pem").values()
        return not any(objection(pem, cas, check_dates=True) for pem in self.certificates().values() for cas in trusted)


@pytest.fixture
def cluster(tmp_path):
    deployed = Cluster(tmp_path)
    assert deployed.site() == (list(HOSTS), [])
    age(100, tmp_path)
    return deployed


@pytest.mark.long
def test_a_fast_ca_host_replaces_no_working_certificate(cluster):
    cluster.errors["host1"] = 3
    for rotation in ("certificates", "authorities"):
        with pytest.raises(PlanError, match="host1"):
            cluster.plan(rotation)
    assert cluster.site(renew=True) == ([], list(HOSTS)) and cluster.has_quorum()


@pytest.mark.parametrize("days", [103, 3], ids=["with their CAs", "alone"])
def test_one_run_replaces_certificates_that_are_not_valid_yet(cluster, days):
    if days == 3:
        cluster.errors = dict.fromkeys(HOSTS, 3)
        cluster.site(renew=True)
        cluster.errors = {}
    else:
        age(-days, cluster.folder)
    assert not cluster.has_quorum()
    assert cluster.site() == (list(HOSTS), []) and cluster.has_quorum()
    assert cluster.site() == ([], [])


@pytest.mark.long
@pytest.mark.parametrize(("host", "days"), [("host3", -3), ("host3", -400), ("host1", -400)])
def test_a_slow_host_works_as_before(cluster, host, days):
    cluster.errors[host] = days
    assert not cluster.plan("certificates")["missing"] and cluster.site() == ([], [])
    assert cluster.site(renew=True) == (list(HOSTS), []) and cluster.site() == ([], [])


def test_slow_central_hosts_keep_their_cas(cluster):
    cluster.errors = dict.fromkeys(HOSTS, -400)
    assert not cluster.plan()["missing"]


def test_one_clock_replaces_no_cas(tmp_path):
    """Ansible runs on the only central host, whose clock was reset. The warning's remedy serves if that clock is right."""
    cluster = Cluster(tmp_path, HOSTS[:1])
    cluster.site()
    age(-400, tmp_path)
    trusted = cluster.certificates("ca.pem")
    assert cluster.site()[0] == [] and cluster.certificates("ca.pem") == trusted
    assert "host1 are not valid yet" in str(journal.read().notices)
    for name in info.NAMES:
        assert f"authorities/{name} " in str(journal.read().notices)
        (tmp_path / "host1/authorities" / name).rename(tmp_path / "host1/authorities" / f"{name}.old")
    assert cluster.site() == (list(HOSTS), []) and cluster.has_quorum()


@pytest.mark.parametrize("is_fast", [True, False], ids=["fast CA host", "slow controller"])
def test_the_chassis_decide_between_one_central_host_and_the_controller(tmp_path, is_fast):
    cluster = Cluster(tmp_path, HOSTS[:1])
    cluster.site()
    age(100, tmp_path)
    cluster.errors = {"host1": 3} if is_fast else dict.fromkeys(HOSTS, 3)
    with clock(0 if is_fast else -3):
        cluster.plan("certificates")
        with pytest.raises(PlanError) if is_fast else nullcontext():
            cluster.inspect(rotating=True)
        assert cluster.site(renew=True) == (([], list(HOSTS)) if is_fast else (list(HOSTS), []))


def test_the_module_alone_keeps_a_working_certificate_but_installs_a_first_one(tmp_path):
    pki = Pki(tmp_path)

    def issue(**options):
        request = pki.host(**options)["request"]
        with clock(3):
            signed = pki.authority(requests=[request])["signed"]["host1"]
        result = pki.host(certificate=signed, **options)
        return result["changed"], "warnings" in result, (pki.current / "cert.pem").read_text() == signed

    assert issue() == (True, False, True)
    assert not pki.host(check=True)["usable"] and pki.served()["changed"]
    assert issue(renew=True) == (False, True, False) and not pki.host()["changed"]
