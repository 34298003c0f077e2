# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""PKI directories of earlier releases stay usable."""

from __future__ import annotations

import subprocess
import time

import pytest

from .conftest import LATER


@pytest.mark.once
@pytest.mark.parametrize("release", LATER, indirect=True)
@pytest.mark.parametrize("name", ["central", "chassis"])
def test_certificates_are_kept_and_the_recorded_ca_renews_them(release, run, monkeypatch, name):
    monkeypatch.setattr(time, "time", lambda: release.facts["time"])  # the result must not depend on today's date
    folder = release.folder / "pki"
    ca_file, certificate = folder / "authorities" / name / "current/cert.pem", folder / name / "current/cert.pem"
    ca, old = ca_file.read_text(), certificate.read_text()
    authority = {"name": name, "folder": str(folder / "authorities")}
    identity = {"folder": str(folder / name), "common_name": "host1", "names": ["198.18.0.11"], "authority": ca}
    assert not run("pki_authority", **authority)["changed"]
    kept = run("pki_certificate", **identity)
    assert kept["usable"] and not kept["changed"]

    request = run("pki_certificate", **identity, renew=True)["request"]
    run("pki_certificate", **identity, renew=True, certificate=run("pki_authority", **authority, requests=[request])["signed"]["host1"])
    assert certificate.read_text() != old and ca_file.read_text() == ca
    subprocess.run(["openssl", "verify", "-no_check_time", "-trusted", ca_file, certificate], check=True)
