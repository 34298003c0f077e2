# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps of the pki role and the real modules, with aged certificates."""

import shutil
import subprocess
from datetime import UTC, datetime

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.pki import batch, info
from ansible_collections.overlay.ovn.plugins.module_utils.pki.openssl import openssl
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.pki import select_ca_host
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings import pki as settings

from ...support.aged_certificates import age, expiry
from ...support.pki import Pki, filled
from ...support.planning import Inventory
from ..health.conftest import EMPTY, site_status

pytestmark = pytest.mark.once


class Host(Pki):
    """A central host that stores the CAs."""

    def __init__(self, folder):
        super().__init__(folder)
        self.inventory = Inventory({"host1": {"ansible_host": "198.18.0.11"}}, ovn_tls=True)
        self.certificate = folder / "central/current/cert.pem"
        self.ca = folder / "authorities/central/current"

    def info(self):
        return info.run_pki_info(filled(info.ARGUMENTS, folder=str(self.folder), authorities_folder=str(self.folder / "authorities")), True)

    def site(self, **signing):
        """Do what the role does for the central certificate, and return whether it changed anything."""
        for name in info.NAMES:
            self.authority(name)
        select_ca_host(Context(self.inventory.site(), None, {"results": [{**self.info(), "item": "host1"}]}))
        arguments = {**settings.Pki(self.inventory.site()).certificates["central"], "folder": str(self.folder / "central")}
        result = batch.run_certificates({"certificates": {"central": arguments}}, False)
        if request := result["certificates"]["central"]["request"]:
            signed = self.authority(requests=[request], **{"until_ca_expires": True, **signing})["signed"]["host1"]
            batch.run_certificates({"certificates": {"central": {**arguments, "certificate": signed}}}, False)
        return result["changed"]

    def status(self):
        return site_status(EMPTY, {"host1": {"certificates": self.info()}}, ["host1"], [])["health"]["findings"]

    @property
    def days_left(self):
        return round((expiry(self.certificate) - datetime.now(UTC)).total_seconds() / 86400)

    def is_accepted(self):
        command = ["openssl", "verify", "-trusted", self.certificate.with_name("ca.pem"), self.certificate]
        return subprocess.run(command, capture_output=True, check=False).returncode == 0


@pytest.fixture(name="host")
def _host(tmp_path):
    return Host(tmp_path)


@pytest.fixture(name="released")
def _released(host):
    """The certificates of release 0.5.0, which are also those of the modules' defaults."""
    host.site(until_ca_expires=False)
    assert host.days_left == 730
    return host


def test_a_new_site_needs_nothing_until_its_cas_expire(host):
    host.site()
    assert expiry(host.certificate) == expiry(host.ca / "cert.pem")
    age(3650 - 366 - 1, host.folder)
    assert (host.is_accepted(), host.site(), host.status(), host.info()["warnings"]) == (True, False, [], [])
    for days, severities in ((3, ["warning"] * 2), (320, ["warning"] * 3), (30, ["error"] * 3)):
        age(days, host.folder)
        assert not host.site()
        assert [each["severity"] for each in host.status()] == severities
        texts = [*host.info()["warnings"], *(each["message"] + each["remedy"] for each in host.status())]
        assert len(texts) == 2 * len(severities)
        assert all("ovn_rotate=authorities" in text and str(expiry(host.certificate).year) in text for text in texts)


@pytest.mark.parametrize("first_run", [1, 120])
def test_a_released_site_that_runs_twice_a_year_never_expires(released, first_run):
    renewed_with = []
    for days in (first_run, 183, 183, 183, 183):
        age(days, released.folder)
        assert released.is_accepted() and not released.status()
        if (left := released.days_left) and released.site():
            renewed_with.append(left)
    assert len(renewed_with) == 1 and renewed_with[0] < 365
    assert expiry(released.certificate) == expiry(released.ca / "cert.pem")


@pytest.mark.parametrize(("days", "period"), [(1825, 365), (600, 200), (90, 60)])
def test_a_shorter_validity_period_has_its_own_renewal_period(host, days, period):
    signing = {"max_days": days}
    host.site(**signing)
    age(days - period - 2, host.folder)
    assert not host.site(**signing)
    age(4, host.folder)
    assert (host.site(**signing), host.site(**signing), host.days_left) == (True, False, days)


@pytest.mark.parametrize(
    ("signing", "days"),
    [({"certificate_days": 90}, 90), ({"max_days": 730}, 730), ({"max_days": 9999}, 3650)],
)
def test_an_explicit_period_applies_until_the_ca_expires(host, signing, days):
    host.site(**signing)
    assert host.days_left == days


@pytest.mark.parametrize("days", [89, -1, "a year", True])
def test_an_invalid_period_is_rejected_before_any_change(host, days):
    host.inventory.variables["ovn_pki_certificate_days"] = days
    with pytest.raises(InvalidInput, match=f"ovn_pki_certificate_days: {days!r}"):
        host.site()


@pytest.mark.parametrize("obstacle", ["verification", "no key", "encrypted key", "key in a vault", "own certificate"])
def test_an_early_renewal_waits(released, obstacle):
    age(730 - 70, released.folder)
    key = released.ca / "key.pem"
    if obstacle == "verification":
        released.inventory.play.update(ansible_check_mode=True, ovn_plan_verify=True)
    elif obstacle == "no key":
        key.unlink()
    elif obstacle == "encrypted key":
        key.write_text(openssl("pkey", "-aes256", "-passout", "pass:secret", given=key.read_text()))
    elif obstacle == "key in a vault":
        key.write_text("$ANSIBLE_VAULT;1.1;AES256\n3132\n")
    else:
        own = shutil.copytree(released.certificate.parent, released.folder / "own")
        files = {"certificate": str(own / "cert.pem"), "private_key": str(own / "key.pem")}
        released.inventory.variables["ovn_pki_files"] = {"central": files}
    assert not released.site()


def test_an_ipsec_certificate_follows_the_chassis_ca(host):
    host.authority("chassis", valid_days=1000)
    host.site()
    pki = settings.Pki(host.inventory.site())
    arguments = pki.arguments(settings.Identity("ipsec", "chassis", "host1", ["chassis"]), pki.plan["trusted"])
    assert arguments["renew_early"] and arguments["ca_expires"] == expiry(host.folder / "authorities/chassis/current/cert.pem").timestamp()


def test_the_module_keeps_its_renewal_period(tmp_path):
    pki = Pki(tmp_path)
    pki.served()
    age(730 - 62, tmp_path)
    assert [pki.host(check=True, **options)["changed"] for options in ({}, {"renew_days": 63}, {"renew_early": True})] == [
        False,
        True,
        True,
    ]


@pytest.mark.parametrize("signing", [{}, {"until_ca_expires": False, "certificate_days": 5000}], ids=["expired too", "outlives its CA"])
def test_expired_cas_are_recovered(host, signing):
    host.site(**signing)
    age(3651, host.folder)
    assert not host.is_accepted() and not host.site()
    assert {each["remedy"] for each in host.status()} == {info.CA_RECOVERY}
    (host.folder / "authorities").rename(host.folder / "expired")
    assert (host.site(), host.site(), host.is_accepted(), host.days_left) == (True, False, True, 3650)
