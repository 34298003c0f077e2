# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Without ovn_tls, an existing site keeps its transport and a new site gets TLS."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster import info
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.site_detection import detect_site
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import central_arguments, northbound_hosts

from ..modules.test_role_values import play
from .conftest import params

pytestmark = pytest.mark.once

HEADER = "# Options of ovn-ctl for the databases and ovn-northd. Written by the role overlay.ovn.central.\n"
FIRST_RELEASE = "--db-nb-addr=198.18.0.11 --db-nb-create-insecure-remote=yes --db-sb-addr=198.18.0.11 --db-sb-create-insecure-remote=yes"
CLOSED = " --db-nb-create-insecure-remote=no --db-sb-create-insecure-remote=no --ovn-sb-db-ssl-cert=/etc/ssl/own.pem"


def options(tls: bool) -> str:
    """Return the options file of a cluster member that has certificates."""
    return f'{HEADER}OVN_CTL_OPTS="{" ".join(central_arguments("198.18.0.11", ["198.18.0.12"], "/etc/ovn/pki/central/current/", tls))}"\n'


@pytest.mark.parametrize(
    ("text", "transport"),
    [
        (f'{HEADER}OVN_CTL_OPTS="{FIRST_RELEASE}"', "tcp"),
        (f'{HEADER}OVN_CTL_OPTS="{FIRST_RELEASE}{CLOSED}"', "custom"),
        (options(True), "tls"),
        (options(False), "tcp"),
        (f"{HEADER}# transport: tls\n", "tls"),
        (f"{HEADER}# transport: tcp\n", "tcp"),
        (f'OVN_CTL_OPTS="{FIRST_RELEASE}"', "tcp"),
        (f'OVN_CTL_OPTS="{CLOSED}"', None),
        (f'# OVN_CTL_OPTS="{FIRST_RELEASE}"', None),
        ("", None),
    ],
    ids=range(10),
)
def test_the_options_file_determines_the_transport(tmp_path, text, transport):
    (tmp_path / "options").write_text(text)
    given = {"configuration_only": True, "options_file": tmp_path / "options", "database_folder": tmp_path}
    assert info.run_cluster_info(params(info.ARGUMENTS, given), False)["configuration"]["transport"] == transport


@pytest.mark.parametrize(
    ("transports", "new_site_tls", "expected"),
    [
        ([None, None], True, (True, "", False)),
        ([None], False, (False, "", False)),
        (["down", None], True, (True, "", True)),
        (["down", None, "tcp"], True, (False, "h2", False)),
        (["tcp", "tls"], False, (True, "h1", False)),
        (["custom"], True, (False, "h0", False)),
    ],
)
def test_configured_hosts_decide_and_tls_wins(transports, new_site_tls, expected):
    results = [
        {"item": f"h{number}", **({"unreachable": True} if each == "down" else {"configuration": {"transport": each, "root": True}})}
        for number, each in enumerate(transports)
    ]
    site = detect_site(results, new_site_tls)
    assert (site["tls"], site["host"], bool(site["warning"])) == expected


def test_database_tasks_skip_a_new_host_that_is_listed_first():
    hosts = {"new": {"ansible_facts": {"default_ipv4": {}}}, "member": {}}
    assert northbound_hosts(hosts, hosts, configured="member") == {"hosts": ["member", "new"], "missing": False, "found": True}


@pytest.mark.parametrize("tls", [False, pytest.param(True, marks=pytest.mark.long)])
@pytest.mark.integration
def test_roles_detect_the_transport_of_a_central_host_outside_the_limit(tmp_path, tls):
    (tmp_path / "options").write_text(options(tls))
    hosts = {"central": {"ovn_central_options_file": str(tmp_path / "options"), "ovn_central_address": "198.18.0.11"}, "chassis": {}}
    tasks = [{"ansible.builtin.import_role": {"name": "overlay.ovn.common"}}, {"ansible.builtin.debug": {"var": "__common_db.southbound"}}]
    output = play(tmp_path, hosts, tasks, arguments=("--limit", "chassis"))
    assert f"{'ssl' if tls else 'tcp'}:198.18.0.11:6642" in output, output
