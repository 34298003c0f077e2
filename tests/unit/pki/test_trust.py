# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""No host is silently locked out, whatever happens to the CA host."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.trust import pki_plan

pytestmark = pytest.mark.once
NAMES = ("central", "chassis")


def pem(name: str) -> str:
    return f"-----BEGIN CERTIFICATE-----{name}-----END CERTIFICATE-----\n"


def host(keeps: int = 0, trusts: tuple[int, ...] = (1,), retired: tuple[int, ...] = ()) -> dict:
    """Return a host's state. CAs are identified by their generation numbers."""
    return {
        "authorities": {name: {"certificate": pem(f"{name}{keeps}"), "written": keeps, "given": False} for name in NAMES if keeps},
        "trusted": {name: [pem(f"{name}{each}") for each in trusts] for name in NAMES},
        "retired": [pem(f"{name}{each}") for each in retired for name in NAMES],
    }


def plan(*looks: dict | None, named: str = "", missed: tuple[str, ...] = (), force: bool = False) -> dict:
    """Plan for the central hosts a and b, and the non-central host c."""
    faults, planned = pki_plan(dict(zip("abc", looks)), ["a", "b"], named, list(missed), force)
    return {**planned, "faults": " ".join(map(str, faults))}


def test_a_new_first_host_does_not_create_a_second_ca():
    planned = plan(host(trusts=()), host(keeps=1), missed=("x",))
    assert (planned["keeper"], planned["missing"], planned["faults"]) == ("b", False, "")


def test_nothing_changes_while_the_ca_host_is_down():
    planned = plan(None, host(), missed=("a",))
    assert (planned["keeper"], planned["missing"], planned["faults"], planned["trusted"]["central"]) == ("", False, "", pem("central1"))
    assert "Cannot reach a" in plan(None, host(trusts=()))["faults"]


def test_new_cas_need_all_hosts_or_force():
    assert plan(host(), host())["missing"] and not plan(host(), host())["faults"]
    assert "does not reach x" in plan(host(), host(), missed=("x",))["faults"]
    assert "does not reach b." in plan(host(), host(), missed=("b", "x"), force=True)["faults"]


def test_cas_move_to_another_host_whose_own_trust_is_ignored():
    planned = plan(host(keeps=1), host(), host(keeps=2, trusts=(9,)), named="c")
    assert planned["trusted"]["central"] == pem("central1") + pem("central2") and planned["signing"]["central"] == pem("central2")
    assert planned["former_keepers"] == ["a"]


def test_one_ca_for_central_hosts_and_chassis_is_rejected():
    ca_host = host(keeps=1)
    ca_host["authorities"]["chassis"]["certificate"] += pem("central1")
    assert "ovn_pki_folder:" in plan(ca_host, host())["faults"]


def test_a_returning_host_does_not_restore_a_retired_ca():
    for keeps in (0, 2):
        planned = plan(host(keeps=1), host(keeps=keeps, trusts=(2,), retired=(1,)))
        assert (planned["keeper"], planned["trusted"]["chassis"]) == ("b", pem("chassis2"))
    assert "were retired" in plan(host(keeps=1), host(trusts=(2,), retired=(1,)), named="a")["faults"]
