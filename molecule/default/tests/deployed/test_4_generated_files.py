# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Generated files with unusual values pass their format's own checker, and the values stay text. The checkers run on host3."""

from __future__ import annotations

import json
import shlex
from typing import Any

import jinja2
import pytest
from lab import PROJECT, host

from ansible_collections.overlay.ovn.plugins.module_utils.host.links.actions import AddTap, SetLink
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.boot import UNITS, Unit, unit_text
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.reading import Reading
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.zone import read_zone, zone_file
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.dns_zone.settings import DnsZone
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import central_faults
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.template_values import template_value_errors
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.central import Central
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables


def run(*words: str) -> str:
    """Run a command that must succeed, and return its output, including warnings."""
    return host("host3").check_output(f"{shlex.join(words)} 2>&1")


def write(path: str, text: str) -> str:
    run("sh", "-c", 'printf "%s\\n" "$1" > "$0"', path, text)
    return path


def site(**variables: Any) -> Site:
    """Return a site with one central host and these variables, which must be valid."""
    assert not list(template_value_errors(variables))
    hosts = {"inventory_hostname": "host1", "groups": {"ovn_central": ["host1"]}, "hostvars": {"host1": {"ansible_host": "198.18.0.11"}}}
    return Site(Variables({**hosts, **variables}))


@pytest.fixture(scope="module", autouse=True)
def _checkers() -> None:
    run("apt-get", "-qy", "install", "--no-install-recommends", "nftables", "nsd")


@pytest.mark.parametrize(
    ("interface", "text"),
    [
        ("t$(>M)", "p\nX-Mark=1"),
        ("t'q", "ab\\"),
        ('t"\\', "%n ${HOME} $HOME `true`"),
        ("up", ";"),
        ("t;*", "ü\r\t\u2028'\""),
    ],
)
def test_boot_units(interface: str, text: str) -> None:
    actions = ((AddTap("inner0"), SetLink("inner0", alias=text)), SetLink(interface, alias=text))
    path = write(f"{UNITS}/escaping.service", unit_text(Unit("escaping", text, actions, needs=interface)))
    run("ip", "tuntap", "add", "mode", "tap", "name", interface)
    try:
        assert run("systemd-analyze", "verify", "--recursive-errors=no", path) == ""
        run("systemctl", "daemon-reload")
        run("systemctl", "restart", "escaping")
        assert "network.target" in run("systemctl", "show", "--property=After", "escaping")
        assert run("systemctl", "show", "--property=ExecStart", "escaping").count("code=exited ; status=0") == 3
        for name in ("inner0", interface):
            assert json.loads(run("ip", "-json", "link", "show", "dev", name))[0]["ifalias"] == text
        assert not host("host3").file("/M").exists
    finally:
        host("host3").run(
            "systemctl stop escaping; rm %s; systemctl daemon-reload; ip link del inner0; ip link del dev %s", path, interface
        )


def test_central_unit_and_options_file() -> None:
    options = ["--ovn-northd-log=-vfile:info", "--db-nb-file=/a;b&(c)#*%n"]
    assert not central_faults(options, "198.18.0.11")
    central = Central(
        site(
            ovn_service_user="ovn.user-1",
            ovn_central_options_file="/etc/ovn's $options",
            ovn_central_options_variable="OPTS_1",
            ovn_central_options=options,
            ovn_central_units=True,
        )
    )
    assert run("systemd-analyze", "verify", "--recursive-errors=no", write("/tmp/database.service", central.unit_files[1]["content"])) == ""
    path = write("/tmp/ovn-central", central.options)
    assert run("sh", "-c", '. "$0" && echo "$OPTS_1"', path).split()[-2:] == options
    assert run("systemd-run", "--quiet", "--pipe", f"--property=EnvironmentFile={path}", "printenv", "OPTS_1").split()[-2:] == options


def test_nftables_rules() -> None:
    admitted = ["198.18.0.1", " 198.18.1.0/24 ", "198.18.2.1-198.18.2.9", "{ 198.18.3.1, 198.18.3.2 }", "fd42::/64"]
    central = Central(site(ovn_central_admitted=admitted))
    central.cluster = {"plan": {"sources": []}}
    path = write("/tmp/central-firewall.nft", central.firewall_rules)
    assert run("nft", "--check", "--file", path) == ""


def test_nsd_configuration() -> None:
    peers = [{"name": "it's#1", "key": "c2VjcmV0\n", "address": "fd42::1@5353"}, {"name": 'not "written"', "address": "198.18.0.1\n"}]
    variables = {"ovn_dns_addresses": ["198.18.0.13@53"], "ovn_dns_zones": [{"name": "lab.example", "peers": peers}]}
    source = (PROJECT / "roles/dns_zone/templates/nsd.conf.j2").read_text(encoding="utf-8")
    template = jinja2.Template(source, trim_blocks=True, undefined=jinja2.StrictUndefined)
    text = template.render(ansible_managed="test", dns_zone_zones=DnsZone(site(**variables)).zones, **variables)
    allowed = run("nsd-checkconf", "-z", "lab.example", "-o", "provide-xfr", write("/tmp/nsd.conf", text))
    assert allowed.splitlines() == ["fd42::1@5353 lab.example_it's#1", "198.18.0.1 NOKEY"]


def test_zone_file() -> None:
    texts = ["a" * 199 + '"; (', "a" * 199 + "\\", "ü" * 200, "$TTL 1", '"a;b" "c" ; comment']
    entries = [*({"type": "TXT", "value": text} for text in texts), {"type": "CAA", "value": '0 issue "ca.example; account=1"'}]
    reading = Reading(
        {
            "name": "lab.example",
            "dns_nameservers": ["ns.example"],
            "dns_contact": 'a b;("\n@lab.example',
            "records": [{"name": "a", "entries": entries}],
        }
    )
    zone = read_zone(reading)
    assert not reading.faults
    parsed = run("nsd-checkzone", "-p", "lab.example", write("/tmp/lab.zone", zone_file(zone, list(zone.extra), "", "20260101")))
    assert parsed.count("\tTXT\t") == len(texts)
    joined = parsed.replace('" "', "")
    assert "a" * 199 + '\\"; (' in joined and "\\195\\188" * 200 in joined
