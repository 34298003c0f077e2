# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the central and pki roles. The Molecule scenario cluster carries them out on real hosts."""

from __future__ import annotations

from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.tasks.database_listeners import run_listeners
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.listeners import OWNER
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError, Result
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import central, pki
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.pki import CA_PLAN, Pki
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.central import central_settings, central_site

pytestmark = pytest.mark.once
# The SHA-256 prefixes of the files on a host that release f515c0d5 configured.
RELEASED = {
    "/etc/default/ovn-central": "4a046af26291d916",
    "/etc/ovn/ovn-northd-db-params.conf": "4d51da18cc375eb7",
    "/etc/overlay-ovn/central-firewall.nft": "937688f66fe3e88b",
    "/etc/systemd/system/nftables.service.d/overlay-ovn-central.conf": "6e6abbab774609c5",
    "/etc/systemd/system/ovn-ovsdb-server-sb.service.d/overlay-ovn-guarded.conf": "05c73480207909d4",
}
CAS = {"central": "A", "chassis": "B"}
DRY_RUN = {"ansible_check_mode": True, "hostvars": {"host1": {"ansible_host": "198.18.0.11", "ansible_facts": {"default_ipv4": {}}}}}


@pytest.fixture(autouse=True)
def _own_run_state(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(run_state.C, "DEFAULT_LOCAL_TMP", str(tmp_path))


def context(variables: dict[str, Any], answer: Result | None = None, **options: Any) -> Context:
    return Context(central_site(1, **variables), lambda _module, _arguments: answer or {}, options)


def running_host() -> dict[str, Any]:
    """Return the registered state of a single central host that serves TLS with RBAC."""
    databases = [
        {
            "name": name,
            "model": "standalone",
            "running": True,
            "remotes": [],
            "servers": [],
            **dict.fromkeys(("has_rows", "cluster_id", "server_id", "address", "status", "role", "term", "leader")),
            "connections": [{"target": f"pssl:{port}:198.18.0.11", "role": role, "inactivity_probe": 60000, "owner": OWNER}],
        }
        for name, port, role in (("OVN_Northbound", 6641, ""), ("OVN_Southbound", 6642, "ovn-controller"))
    ]
    return {"__central_members": {"results": [{"item": "host1", "databases": databases, "behind": [], "sources": [], "northd": "active"}]}}


def inspect(variables: dict[str, Any], ca_host: str = "host1", **state: Any) -> None:
    run_state.save(CA_PLAN, {"keeper": ca_host, "dead": ["ca"], "trusted": CAS, "signing": CAS})
    result = {"differs": True, "usable": True, "reason": "it expires", "common_name": "host1", **state}
    pki.inspect(context(variables, {"certificates": dict.fromkeys(CAS, result)}))


def test_generated_files_equal_those_of_released_sites() -> None:
    config = central_settings(ovn_central_admitted=["198.18.5.0/24", "FD42::5"]).config
    assert {
        file["path"]: sha256((file.get("header", "") + file["content"]).encode()).hexdigest()[:16]
        for file in (*config["files"], *config["firewall"])
    } == RELEASED


@pytest.mark.parametrize(("unreachable", "moves", "keep"), [(True, False, True), (True, True, False), (False, False, False)])
def test_firewall_rules_are_kept_while_a_member_is_unreachable(unreachable: bool, moves: bool, keep: bool) -> None:
    settings = central_settings()
    settings.cluster = {"members": [{"item": "host3", "unreachable": unreachable}], "plan": {"sources": [], "moves": moves}}
    assert settings.firewall_files[0]["keep"] is keep


@pytest.mark.parametrize(
    ("option", "reason"),
    [
        ("--ovn-northd-log=-vconsole:emer -vsyslog:err", "whitespace"),
        ('--db-nb-schema="/x"', "quote"),
        ("-v", "does not begin with --"),
        ("--db-nb-addr=198.18.0.12", "198.18.0.11"),
        ("--db-sb-port=16642", "to, 6642"),
    ],
)
def test_options_that_would_take_the_databases_down_are_rejected(option: str, reason: str) -> None:
    valid = ["--db-nb-addr=[198.18.0.11]", "--db-sb-port=6642", "--ovn-northd-log=-vconsole:off"]
    central.validate(context({"ovn_central_options": valid}))
    with pytest.raises(PlanError, match=f"ovn_central_options: .*{reason}"):
        central.validate(context({"ovn_central_options": [*valid, option]}))


def test_the_role_does_not_wait_for_a_disabled_listener() -> None:
    settings = central_settings(ovn_tls=False, ovn_central_options=["--db-nb-create-insecure-remote=no"])
    assert [each["port"] for each in settings.listeners] == [6642]


def test_turning_rbac_off_reports_the_old_and_the_new_role() -> None:
    assert not central.plan(context(running_host()))["updates"]
    planned = central.plan(context({**running_host(), "ovn_rbac": False}))
    (change,) = run_listeners({"listeners": planned["listeners"]["host1"]}, check_mode=True)["changes"]
    assert "listen" in planned["updates"] and change.endswith("pssl:6642:198.18.0.11 from ovn-controller to none")


@pytest.mark.parametrize("tls", [True, False])
def test_check_mode_predicts_restarts_and_whether_the_databases_can_be_read(tls: bool) -> None:
    variables = {**running_host(), **DRY_RUN, "ovn_tls": tls}
    central.plan(context(variables))
    assert not central.predict(context(variables, files=[]))["changed"]
    assert central.predict(context(variables, files=["/etc/default/ovn-central"]))["changed"]
    assert [each.actions for each in journal.read().changes] == [
        ["restart ovn-ovsdb-server-nb", "restart ovn-ovsdb-server-sb", "restart ovn-northd"]
    ]
    assert central_site(1, **variables).db.missing is not tls


@pytest.mark.parametrize("usable", [True, False])
def test_check_mode_reads_the_databases_only_with_a_usable_certificate(usable: bool) -> None:
    inspect(DRY_RUN, usable=usable)
    site = central_site(1, **DRY_RUN)
    assert (site.db.missing, Pki(site).unsigned, Pki(site).current) == (not usable, not usable, True)


def test_a_certificate_needs_the_ca_host_and_a_new_system_id_needs_confirmation() -> None:
    with pytest.raises(PlanError, match="CA host"):
        inspect({}, ca_host="")
    with pytest.raises(PlanError, match="ovn_system_id"):
        inspect({}, common_name="former")
    inspect({"ovn_chassis_force": True}, common_name="former")


def test_the_subject_of_a_certificate_comes_from_the_inventory() -> None:
    inspect({})
    answers = {"central": {"request": None}, "chassis": {"request": {"pem": "request", "common_name": "host2", "names": ["other"]}}}
    (group,) = Pki(central_site(1, hostvars={"host1": {"__pki_requested": {"certificates": answers}}})).requests
    assert (group["issuer"], group["requests"]) == ("chassis", [{"common_name": "host1", "names": [], "pem": "request"}])
