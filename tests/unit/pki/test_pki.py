# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host gets a certificate that peers can verify, keeps it, and renews it in time."""

from __future__ import annotations

import os
import shutil
import ssl
import subprocess
import time

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, Refused
from ansible_collections.overlay.ovn.plugins.module_utils.pki import info
from ansible_collections.overlay.ovn.plugins.module_utils.pki.authority import in_use
from ansible_collections.overlay.ovn.plugins.module_utils.pki.generations import KEY
from ansible_collections.overlay.ovn.plugins.module_utils.pki.openssl import openssl, without_keys

from ...support.pki import Pki, filled

pytestmark = pytest.mark.once


@pytest.fixture
def pki(tmp_path) -> Pki:
    return Pki(tmp_path)


def test_issuing_a_certificate_is_idempotent(pki):
    assert pki.authority(check=True) == {"changed": True, "certificate": "", "signed": {}} and not os.listdir(pki.folder)
    assert pki.authority()["changed"] and not pki.authority()["changed"]
    assert pki.host(check=True)["changed"] and not (pki.folder / "host").exists()
    assert pki.served()["changed"]
    for check in (True, False):
        assert pki.host(check=check) == {
            "changed": False,
            "differs": False,
            "usable": True,
            "reason": "",
            "request": None,
            "common_name": "host1",
        }
    assert os.stat(pki.current / "key.pem").st_mode & 0o777 == 0o600
    assert os.stat(pki.folder / "authorities" / "central").st_mode & 0o777 == 0o700


def test_a_certificate_passes_strict_verification(pki):
    pki.served()
    context = ssl.create_default_context(cafile=str(pki.current / "ca.pem"))
    context.load_cert_chain(pki.current / "cert.pem", pki.current / "key.pem")
    command = ["openssl", "verify", "-x509_strict", "-purpose", "sslclient", "-CAfile", pki.current / "ca.pem", pki.current / "cert.pem"]
    for purpose in ("sslclient", "sslserver"):
        command[4] = purpose
        subprocess.run(command, check=True, capture_output=True)


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"names": ["198.18.0.12"]}, "198.18.0.11, host1"),
        ({"common_name": "host2"}, "common name host1"),
        ({"renew_days": 731}, "expires"),
    ],
)
def test_a_certificate_that_differs_from_the_options_is_requested_again(pki, options, reason):
    pki.served()
    before = (pki.current / "cert.pem").read_text()
    asked = pki.host(**options)
    assert asked["changed"] and reason in asked["reason"] and (pki.current / "cert.pem").read_text() == before
    if "renew_days" not in options:
        assert pki.served(**options)["changed"] and not pki.host(**options)["changed"]


def test_changing_the_trusted_cas_keeps_the_key(pki):
    pki.served()
    key, other = (pki.current / "key.pem").read_text(), pki.authority("chassis")["certificate"]
    both = [pki.authority()["certificate"], other]
    assert pki.host(ca_certs=both)["changed"] and not pki.host(ca_certs=both)["changed"]
    assert (pki.current / "ca.pem").read_text() == "".join(sorted(both)) and (pki.current / "key.pem").read_text() == key
    pki.host(ca_certs=both[:1])
    assert len([each for each in os.listdir(pki.folder / "host") if each[0].isdigit()]) == 2, "older ones go"


def test_invalid_input_is_rejected(pki):
    with pytest.raises(InvalidInput, match="common_name: 'a host'"):
        pki.host(common_name="a host")
    with pytest.raises(InvalidInput, match="names: 'x/y'"):
        pki.host(names=["x/y"])
    old = pki.host()["request"]
    pki.host()
    with pytest.raises(Refused, match="certificate: .*private key"):
        pki.host(certificate=pki.authority(requests=[old])["signed"]["host1"])


def test_a_new_ca_is_trusted_before_it_signs_and_the_old_one_is_retired_last(pki):
    pki.served()
    old, before = pki.authority()["certificate"], (pki.current / "cert.pem").read_text()
    new = pki.authority(renew=True)["certificate"]
    assert not pki.host(check=True)["usable"]
    assert pki.host(authority=old + new, renew=True)["request"]
    assert new in (pki.current / "ca.pem").read_text() and (pki.current / "cert.pem").read_text() == before
    pki.served(authority=old + new, renew=True)
    assert not (pki.folder / "host" / "retired").exists()
    assert pki.host() == {"changed": True, "differs": True, "usable": True, "reason": "", "request": None, "common_name": "host1"}
    assert (pki.current / "ca.pem").read_text() == new and (pki.folder / "host" / "retired").exists()


def test_a_user_provided_ca_signs_and_is_never_replaced(pki):
    own = pki.folder / "authorities" / "central"
    own.mkdir(parents=True)
    subprocess.run(
        [
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "rsa:2048",
            "-nodes",
            "-subj",
            "/O=Example/CN=Root CA",
            "-keyout",
            own / "key.pem",
            "-out",
            own / "cert.pem",
        ],
        check=True,
        capture_output=True,
    )
    assert pki.authority(renew=True) == {"changed": False, "certificate": (own / "cert.pem").read_text(), "signed": {}}
    assert pki.served()["changed"] and not pki.host()["changed"]
    (own / "key.pem").unlink()
    with pytest.raises(Refused, match="key.pem.*host1"):
        pki.served(renew=True)


def test_user_provided_files_are_validated_and_installed(pki):
    pki.served()
    own = shutil.copytree(pki.current, pki.folder / "own")
    pki.served(renew=True)
    files = {"certificate_file": str(own / "cert.pem"), "private_key_file": str(own / "key.pem")}
    for options, words in (
        ({"private_key_file": str(pki.current / "key.pem")}, "private key"),
        ({"names": ["198.18.0.12"]}, "does not have 198.18.0.12"),
        ({"names": [], "common_name": "host2"}, "CN must be host2"),
        ({"authority": pki.authority("chassis")["certificate"]}, "must be signed"),
    ):
        with pytest.raises(Refused, match=words):
            pki.host(check=True, **{**files, **options})
    assert [pki.host(check, **files)["changed"] for check in (True, False, True, False)] == [True, True, False, False]
    assert (pki.current / "key.pem").read_text() == (own / "key.pem").read_text()


@pytest.mark.parametrize(("days", "warnings", "findings"), [(62, 0, 0), (59, 1, 0), (29, 1, 1)])
def test_expiry_is_reported_in_time(pki, days, warnings, findings):
    folder = str(pki.folder / "central")
    signed = pki.authority(requests=[pki.host(folder=folder)["request"]], certificate_days=days)["signed"]["host1"]
    pki.host(folder=folder, certificate=signed)
    told = info.run_pki_info(filled(info.ARGUMENTS, folder=str(pki.folder), authorities_folder=str(pki.folder / "authorities")), False)
    assert (len(told["warnings"]), len(told["findings"])) == (warnings, findings)


def test_a_key_that_blocks_on_reading_does_not_block_the_play(pki):
    request = pki.host()["request"]
    key = in_use(pki.folder / "authorities" / "central") / KEY
    key.unlink()
    os.mkfifo(key)
    with pytest.raises(Refused, match="openssl ca .* timeout of 2 s"):
        pki.authority(requests=[request], timeout=2)


@pytest.mark.parametrize("umask", [0o000, 0o027, 0o077])
def test_file_modes_do_not_depend_on_the_umask(pki, umask):
    folder, previous = pki.folder / "ovn/pki/chassis", os.umask(umask)
    try:
        pki.served(folder=str(folder))
    finally:
        os.umask(previous)
    modes = {
        "../..": 0o755,
        "..": 0o755,
        ".": 0o755,
        "current": 0o755,
        "current/cert.pem": 0o644,
        "current/ca.pem": 0o644,
        "current/key.pem": 0o600,
    }
    assert {name: (folder / name).stat().st_mode & 0o777 for name in modes} == modes


def test_a_host_with_a_slow_clock_accepts_new_certificates(pki):
    pki.served()
    earlier = str(int(time.time()) - 23 * 3600)
    assert openssl("verify", "-attime", earlier, "-trusted", str(pki.current / "ca.pem"), str(pki.current / "cert.pem")).endswith("OK\n")


@pytest.mark.parametrize("label", ["PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "ENCRYPTED PRIVATE KEY"])
def test_every_form_of_private_key_is_removed_from_a_certificate_file(label: str) -> None:
    certificate, key = (f"-----BEGIN {name}-----\nAAAA\n-----END {name}-----\n" for name in ("CERTIFICATE", label))
    assert without_keys(key + certificate) == without_keys(certificate + key) == certificate


def test_no_result_has_a_private_key_that_is_stored_with_a_certificate(pki):
    pki.served()
    folder = pki.folder / "authorities/central"
    certificate, key = ((folder / "current" / name).read_text() for name in ("cert.pem", KEY))
    (folder / "cert.pem").write_text(key + certificate)
    (folder / KEY).write_text(key)
    found = info.run_pki_info(filled(info.ARGUMENTS, folder=str(pki.folder), authorities_folder=str(folder.parent)), True)
    assert found["authorities"]["central"]["certificate"] == pki.authority()["certificate"] == certificate
    own, combined = (pki.current / "cert.pem").read_text(), pki.folder / "combined.pem"
    combined.write_text(own + (pki.current / KEY).read_text())
    results = [found, pki.served(renew=True), pki.host(certificate_file=str(combined), private_key_file=str(combined))]
    assert "PRIVATE KEY" not in str(results) and (pki.current / "cert.pem").read_text() == own
    (pki.current / "cert.pem").write_text(combined.read_text())  # as release 0.6.0 installed it
    assert pki.host(certificate_file=str(combined), private_key_file=str(combined))["changed"]
    assert not [each for each in (pki.folder / "host").glob("*/*.pem") if "PRIVATE KEY" in each.read_text() and each.stat().st_mode & 0o077]
