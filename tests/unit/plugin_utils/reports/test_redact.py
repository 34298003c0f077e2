# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Secrets are redacted from host output, and diagnostic information stays readable."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.redact import PLACEHOLDER, redact

pytestmark = pytest.mark.once
KEY = "-----BEGIN {0}PRIVATE KEY-----\nMIIEhunter\nhunter2\n-----END {0}PRIVATE KEY-----"
# Strings in which each secret starts with "hunter", and their redacted forms.
TOLD = {
    # Rows, as ovs-vsctl and ovsdb-client write them.
    'options : {key=flow, psk=hunter2, remote_ip="198.18.0.12"}': f'options : {{key=flow, psk={PLACEHOLDER}, remote_ip="198.18.0.12"}}',
    'options : {psk="hunter, \\"hunter\\"=2", remote_ip="198.18.0.12"}': f'options : {{psk={PLACEHOLDER}, remote_ip="198.18.0.12"}}',
    'external_ids : {"cms:api_token"=hunter2, "my secret x"="hunter 2", vm="a"}': (
        f'external_ids : {{"cms:api_token"={PLACEHOLDER}, "my secret x"={PLACEHOLDER}, vm="a"}}'
    ),
    'other_config : {access-key="hunter2", mtu="1500"}': f'other_config : {{access-key={PLACEHOLDER}, mtu="1500"}}',
    'external_ids : {overlay_config="{\\"password\\":\\"hunter2\\",\\"mtu\\":1400}", a=b}': (
        f'external_ids : {{overlay_config="{{\\"password\\":{PLACEHOLDER},\\"mtu\\":1400}}", a=b}}'
    ),
    'options : {bootfile="http://bob:hunter/@2@198.18.0.1/x", a=b}': f'options : {{bootfile="http://{PLACEHOLDER}@198.18.0.1/x", a=b}}',
    # JSON, and OVSDB protocol messages.
    '{"credentials": "hunter2", "pin_token": 1234,"mtu": 5}': f'{{"credentials": {PLACEHOLDER}, "pin_token": {PLACEHOLDER},"mtu": 5}}',
    '[["psk","hunter2"],["key","flow"],["remote_ip","10.0.0.1"]]': f'[["psk",{PLACEHOLDER}],["key","flow"],["remote_ip","10.0.0.1"]]',
    # Logs. If the end of a value is unknown, the rest of the line is redacted.
    "vsctl|INFO|Called as ovs-vsctl set Interface t options:psk=hunter2": f"vsctl|INFO|Called as ovs-vsctl set Interface t options:psk={PLACEHOLDER}",
    'Called as ovs-vsctl set Interface t "options:psk=hunter 2, hunter"': f'Called as ovs-vsctl set Interface t "options:psk={PLACEHOLDER}',
    "private_key=/etc/a.pem passphrase=hunter hunter2": f"private_key=/etc/a.pem passphrase={PLACEHOLDER}",
    "Pass phrase: hunter 2\nAuthorization: Basic hunter2\nssh key: hunter2": (
        f"Pass phrase: {PLACEHOLDER}\nAuthorization: {PLACEHOLDER}\nssh key: {PLACEHOLDER}"
    ),
    # Complete and truncated keys.
    f"a\n{KEY.format('')}\nb\n{KEY.format('RSA ')}\nc": f"a\n{PLACEHOLDER}\nb\n{PLACEHOLDER}\nc",
    KEY.format("").partition("\n")[2] + "\na": f"{PLACEHOLDER}\na",
    "a\n" + KEY.format("OPENSSH ").rpartition("\n")[0]: f"a\n{PLACEHOLDER}",
}
ORDINARY = [
    'private_key : "/etc/openvswitch/key.pem"\nca_cert : "/etc/openvswitch/ca.pem"',
    "ovsdb-server --private-key=db:Open_vSwitch,SSL,private_key --certificate=db:Open_vSwitch,SSL,certificate --detach",
    'options : {csum="true", key="7", in_key=flow}\nother_config : {requested-tnl-key="12"}\ntunnel_key : 5',
    '{"ikey": "0.0.0.5", "okey": 5,"link": null}',
    'other_config : {"vlan-passthru"="true", lacp=passive, password_auth=false}\nexternal_ids : {password=""}',
    'external_ids : {iface-id="overlay-net1-instance-keycloak-eth0", vm-id="a"}',
    "binding|INFO|overlay-net1-instance-keycloak-eth0: Claiming 00:16:3e:00:00:01 10.10.1.2",
    'match : "inport == @keys && outport == \\"token1\\" && tcp.dst == 443"',
    "stream_ssl|ERR|SSL_use_PrivateKey_file: error:0200100D:system library:fopen:Permission denied",
    "memory|INFO|idl-cells-Open_vSwitch:237 ports:2 revalidators:1 rules:5 udpif keys:12",
    "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----",
]


@pytest.mark.parametrize(("text", "left"), TOLD.items())
def test_secrets_are_redacted_and_their_context_is_kept(text, left):
    assert "hunter" in text or "1234" in text
    assert redact(text)[0] == left


@pytest.mark.parametrize("text", ORDINARY)
def test_text_without_secrets_is_unchanged(text):
    assert redact(text) == (text, [])


def test_redacted_secrets_are_listed_by_name():
    assert redact(f"a://b:c@d\npsk=x\n{KEY.format('')}\n--api-key=x")[1] == ["private key", "credentials in a URL", "psk", "api-key"]
