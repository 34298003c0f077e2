# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""IPsec certificates suit ovs-monitor-ipsec, and unsuitable Open vSwitch settings are rejected."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.ipsec import credentials
from ansible_collections.overlay.ovn.plugins.module_utils.features.ipsec.info import Switch, switch_faults
from ansible_collections.overlay.ovn.plugins.module_utils.pki import authority, identity
from ansible_collections.overlay.ovn.plugins.module_utils.pki.openssl import openssl
from ansible_collections.overlay.ovn.plugins.module_utils.system.host_changes import Host

pytestmark = pytest.mark.once


def params(arguments: dict[str, Any], **given: Any) -> dict[str, Any]:
    return {**{name: spec.get("default") for name, spec in arguments.items()}, **given}


def test_certificate_is_installed_and_survives_the_retirement_of_another_ca(tmp_path: Path) -> None:
    source, target, host = tmp_path / "pki", tmp_path / "ipsec.d", Host(False, 30)

    def ca(name: str, **given: Any) -> dict[str, Any]:
        return authority.run_pki_authority(params(authority.ARGUMENTS, folder=str(tmp_path), name=name, **given), False)

    def certify(**given: Any) -> dict[str, Any]:
        return identity.run_pki_certificate(
            params(identity.ARGUMENTS, folder=str(source), common_name="h1", names=["h1"], key_type="rsa", **given), False
        )

    old, new = ca("old")["certificate"], ca("new")["certificate"]
    signed = ca("new", requests=[{**certify(authority=old + new)["request"], "unit": "ipsec"}])["signed"]["h1"]
    certify(authority=old + new, certificate=signed)
    first = credentials.read_credentials(source, target)
    assert credentials.install(host, first.files)
    text = openssl("x509", "-noout", "-text", "-nameopt", "RFC2253", "-in", first.other_config["certificate"])
    assert all(part in text for part in ("Subject: CN=h1,OU=ipsec", "rsaEncryption", "DNS:h1"))
    assert Path(first.other_config["ca_cert"]).read_text(encoding="utf-8") == new
    assert Path(first.other_config["private_key"]).stat().st_mode & 0o777 == 0o600
    assert "PRIVATE KEY" not in str(host.diff)

    (target / "cacerts/other.pem").write_text("unmanaged")
    certify(authority=new)
    second = credentials.read_credentials(source, target)
    assert second.other_config == first.other_config
    assert not credentials.install(host, second.files)
    assert credentials.delete_others(host, target, second.files)
    assert {path.read_text() for path in target.glob("cacerts/*")} == {new, "unmanaged"}


@pytest.mark.parametrize(
    ("switch", "paths"),
    [
        (Switch("system", other_config={"certificate": "/etc/ipsec.d/certs/overlay-ovn-1.pem"}), []),
        (Switch("netdev"), ["datapath_type"]),
        (Switch(other_config={"hw-offload": "true"}), ["hw-offload"]),
        (Switch(other_config={"certificate": "/etc/keys/own.pem"}), ["other_config:certificate"]),
    ],
)
def test_current_open_vswitch_settings(switch: Switch, paths: list[str]) -> None:
    assert [fault.path for fault in switch_faults(switch)] == paths
