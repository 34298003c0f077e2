# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planner derives a safe order of the remaining steps from the state of the hosts."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.system import Progress
from ansible_collections.overlay.ovn.plugins.plugin_utils.upgrade.planner import PIN, WAIT_BEFORE_CLEAR, Options, Planner, supports_rolling

from ...support.upgrade_states import DAEMONS, States, membership, site

pytestmark = pytest.mark.once


def planner(states: States, gateways: str = "de", evacuated: str = "", unmanaged: str = "", **options: Any) -> Planner:
    return Planner(states, membership(states, gateways, evacuated, unmanaged), Options(**options))


def steps_of(plan: dict[str, Any]) -> list[tuple[str, str]]:
    return [(phase["step"], host) for phase in plan["phases"] for host in phase["hosts"]]


def perform(states: States, plan: dict[str, Any], step: str, host: str) -> None:
    """Change the states as the step changes the hosts."""
    state = states[host]
    for each in states.values():
        each["progress"].update(name=plan["name"], active=True, rollback=plan["procedure"] == "rollback")
        for database in each["databases"].values():
            database["convert"] &= step != "schemas"
    if step == "install":
        state.update(changes={}, outdated=list(state["running"]))
        state["settings"].update(plan["overrides"][host])
        state["progress"]["settings"] = dict.fromkeys(plan["overrides"][host])
    if step == "settings":
        state["settings"], state["progress"]["settings"] = {"system-id": host}, {}
    if step == "hosts":
        state["progress"]["maintenance"] = "done"
    for name in set(DAEMONS.get(step, ())) & set(state["outdated"]):
        state["outdated"].remove(name)
        state["running"][name] = state["target_ovn" if name.startswith("ovn-") else "target_ovs"]


@pytest.mark.parametrize(
    ("old", "new", "rolling"),
    [
        ("22.03.3", "24.03.2", True),
        ("24.03.2", "25.09.0", True),
        ("25.03.0", "26.03.1", True),
        ("24.09.0", "26.03.0", True),
        ("25.03.0", "25.03.2", True),
        ("23.03.1", "25.03.0", False),
        ("25.03.0", "25.09.0", False),
        ("24.03.0", "26.09.0", False),
    ],
)
def test_rolling_upgrade_paths(old: str, new: str, rolling: bool) -> None:
    assert supports_rolling(old, new) is rolling


@pytest.mark.parametrize(("evacuated", "expected"), [("", ({"d", "e"}, set())), ("e", (set(), {"d"}))])
def test_a_gateway_is_evacuated_if_its_cold_standby_is_in_service(evacuated: str, expected: tuple[set[str], set[str]]) -> None:
    planned = planner(site("25.03.0", "26.03.1", "a", "de"), gateways="d", evacuated=evacuated)
    planned.membership["gateways"][0]["standby"] = ["e"]
    assert planned.gateways == expected


@pytest.mark.parametrize("chassis", ["abcde", "de"])
@pytest.mark.parametrize(
    ("old", "new", "central", "order"),
    [
        ("23.03.1", "25.03.0", "abc", "install databases schemas northd controllers settings hosts"),
        ("23.03.1", "25.03.0", "a", "install schemas databases northd controllers settings hosts"),
        ("25.03.0", "26.03.1", "abc", "install controllers databases schemas northd hosts"),
        ("24.03.0", "25.03.0", "a", "install controllers schemas databases northd settings hosts"),
        ("25.03.0", "23.03.1", "abc", "install northd controllers schemas databases settings hosts"),
    ],
)
def test_interruption_after_any_step_leaves_exactly_the_remaining_steps(old: str, new: str, central: str, order: str, chassis: str) -> None:
    states = site(old, new, central, chassis)
    for state in states.values():
        state["progress"].update(name="before-upgrade-0", previous_packages={"ovn-common": new})
    first = plan = planner(states, tasks="reboot.yml", rollback=new < old).plan("1")
    remaining = steps_of(first)
    assert list(dict(remaining)) == order.split()
    while remaining:
        perform(states, plan, *remaining.pop(0))
        plan = planner(states, tasks="reboot.yml", rollback=new < old).plan("2")
        assert (steps_of(plan), plan["name"], plan["finish"]) == (remaining, first["name"], list(states))
    for state in states.values():
        state["progress"]["active"] = False
    assert planner(states, tasks="reboot.yml", rollback=new < old).plan("3")["hosts"] == []


def test_a_plan_has_hosts_in_its_steps_and_system_ids_for_the_databases() -> None:
    states = site("25.03.0", "26.03.1", "a", "de")
    renamed = {f"host-{name}": state for name, state in states.items()}
    expected, plan = (Planner(each, membership(states, "de", "", ""), Options(batch_size=1)).plan("1") for each in (states, renamed))
    assert not plan["errors"] and steps_of(plan) == [(step, f"host-{name}") for step, name in steps_of(expected)]
    assert plan["chassis"] == ["d", "e"] and plan["handovers"] == expected["handovers"] != []


@pytest.mark.parametrize(
    ("old", "new", "frozen", "paused"),
    [
        ("23.03.1", "25.03.0", "", ["northd", "controllers"]),
        ("23.03.1", "25.03.0", "d", ["northd", "controllers"]),
        ("23.03.1", "25.03.0", "f", ["install", "northd", "controllers"]),
        ("25.03.0", "23.03.1", "", ["northd", "controllers"]),
        ("25.03.0", "25.03.0", "", []),
    ],
)
def test_aging_pauses_while_a_gateway_is_pinned_and_the_order_stays(old, new, frozen, paused):
    states = site(old, new, "a", "defg")
    for host in frozen:
        states[host]["running"]["ovn-controller"] = "23.03.0"
    planned = planner(states, gateways="ef", rollback=new < old, procedure="fail-safe", batch_size=2)
    planned.membership["gateways"][0]["active_chassis"] = "f"
    phases = {step: planned._phase(step, batches) for step, batches in planned.phases("name").items()}
    assert [step for step, phase in phases.items() if phase["pause_aging"]] == paused
    assert {step: phase["resume_aging_after"] for step, phase in phases.items() if phase["resume_aging_after"]} == {"controllers": ["g"]}
    assert (phases["controllers"]["hosts"], phases["controllers"]["serial"]) == (list("defg"), [1, 2, 1])


def test_a_rolling_upgrade_leaves_aging_alone():
    phases = planner(site("25.03.0", "26.03.1")).plan("now")["phases"]
    assert not any(phase["pause_aging"] or phase["resume_aging_after"] for phase in phases)


def test_batches_protect_the_quorum_and_the_gateways() -> None:
    phases = planner(site(chassis="abcdefgh"), gateways="ef", batch_size=3).phases("name")
    assert phases["databases"] == [["b"], ["c"], ["a"]]
    assert phases["schemas"] == [["a"]]
    assert ["".join(batch) for batch in phases["controllers"]] == ["a", "bcd", "efg", "h"]
    assert ["".join(batch) for batch in phases["hosts"]] == ["d", "e", "fgh", "b", "c", "a"]
    for gateways, unmanaged in (("ef e", ""), ("e f", ""), ("", "ef")):
        phases = planner(site(chassis="abcdefgh"), gateways=gateways, unmanaged=unmanaged, batch_size=2).phases("name")
        assert ["".join(batch) for batch in phases["hosts"]] == ["d", "e", "fg", "hb", "c", "a"]


def test_unmanaged_gateways_are_named_and_are_moved_only_on_request() -> None:
    for options, evacuated, named in (({}, ["d", "e"], True), ({"ha_chassis_groups": ["lxd"]}, ["b", "d", "e"], False)):
        plan = planner(site(), unmanaged="bd", **options).plan("1")
        assert (plan["evacuate"], "lxd" in str(plan["summary"])) == (evacuated, named)
    assert planner(site(), unmanaged="d").plan("1")["evacuate"] == ["d", "e"]


def test_resumed_run_backs_up_before_it_touches_the_databases() -> None:
    states = site(central="a")
    plan = planner(states).plan("1")
    backups = {"": plan["backup"]}
    for step, host in steps_of(plan):
        perform(states, plan, step, host)
        backups[step] = planner(states).plan("2")["backup"]
        assert not planner(states, stop_after="install").plan("2")["backup"]
    assert [backups[step] for step in ("", "install", "schemas", "databases")] == [
        "before-upgrade-1",
        "before-conversion-2",
        "before-restart-2",
        "",
    ]


def test_chassis_with_another_point_release_is_named_as_frozen() -> None:
    states = site(chassis="abcdz")
    assert planner(states, gateways="cd").frozen == []
    before = planner(states, gateways="cd").plan("1")["summary"]
    states["z"]["running"]["ovn-controller"] = "23.03.0"
    plan = planner(states, gateways="cd").plan("1")
    assert (planner(states).frozen, plan["verify_first"]) == (["z"], list("abcd"))
    assert [line for line in plan["summary"] if " z " in line and line not in before]


def test_unfinished_installation_is_planned_again() -> None:
    states = site("25.03.0", "26.03.1")
    for state in states.values():
        state["changes"] = {}
    states["d"]["progress"]["step"] = "install"
    assert planner(states).phases("name")["install"] == [["d"]]


def test_only_replaceable_gateways_are_evacuated_and_only_our_evacuation_is_ended() -> None:
    states = site()
    assert planner(states, gateways="d", evacuated="e").plan("1")["evacuate"] == []
    states["e"]["progress"].update(evacuated=True, maintenance="started")
    plan = planner(states, gateways="d", evacuated="e").plan("1")
    assert (plan["evacuate"], plan["phases"][-1]["hosts"][0]) == (["d", "e"], "e")


def test_a_refused_move_does_not_block_the_only_gateway() -> None:
    states = site()
    states["d"]["progress"].update(evacuated=True, maintenance="started")
    plan = planner(states, gateways="d", evacuated="e").plan("1")
    assert (plan["evacuate"], plan["phases"][-1]["hosts"][0]) == ([], "d")
    assert planner(states, gateways="de").plan("1")["evacuate"] == ["d", "e"]


def test_settings_of_the_user_are_respected() -> None:
    states = site("24.03.0", "25.03.0")
    states["d"]["settings"].update({PIN: "true", WAIT_BEFORE_CLEAR: "30000"})
    plan = planner(states).plan("1")
    assert (plan["procedure"], plan["overrides"]["d"]) == ("fail-safe", {PIN: "true", "overlay-ovn-upgrade": "true"})


def test_stop_after_postpones_the_later_phases() -> None:
    plan = planner(site(), stop_after="databases").plan("1")
    assert (list(dict(steps_of(plan))), plan["finish"]) == (["install", "databases"], [])


@pytest.mark.parametrize(
    ("change", "options", "path", "value"),
    [
        ({"problems": ["no leader"]}, {}, "b", "no leader"),
        ({"target_ovn": "26.03.2"}, {}, "b", "26.03.2"),
        ({"target_ovs": "4.0.0"}, {}, "b", "4.0.0"),
        ({"running": {"ovn-controller": "26.03.5"}}, {}, "b", "26.03.5"),
        ({"running": {"ovs-vswitchd": "4.0.0"}}, {}, "b", "4.0.0"),
        ({"running": {"ovn-controller": "22.03.0"}}, {}, "ovn_upgrade_procedure", "22.03.0"),
        ({"settings": {"ovn-encap-type": "geneve,stt"}}, {}, "b", "STT"),
        ({"removals": ["libvirt-daemon"]}, {}, "b", "libvirt-daemon"),
        ({"registered": ["other", "vtep"]}, {"ignore_chassis": ["vtep"]}, "ovn_upgrade_ignore_chassis", "other."),
        ({"databases": {"OVN_Northbound": {"members": 3, "conversion_problems": ["ACL.tier"]}}}, {}, "OVN_Northbound", "ACL.tier"),
        ({}, {"batch_size": 0}, "ovn_upgrade_batch_size", "0"),
        ({}, {"ha_chassis_groups": ["net1", "net1-port"]}, "ovn_evacuate_ha_chassis_groups", "'net1-port'"),
        ({}, {"router_ports": ["net1", "net1-port"]}, "ovn_evacuate_router_ports", "'net1'"),
        *(
            ({}, {"tasks": "os.yml", "tasks_content": content}, "ovn_upgrade_tasks", "os.yml")
            for content in ("- name: [", "", "reboot:", "- reboot", "- hosts: all", "- import_playbook: other.yml")
        ),
        (
            {"disks": [{"path": "/usr", "size": 20 << 30, "free": 100 << 20}, {"path": "/var", "size": 20 << 30, "free": 1 << 30}]},
            {},
            "b",
            "/usr",
        ),
        (
            {
                "certificates": [
                    {"kind": "certificate", "name": "chassis", "date": f"2026-01-0{days + 2}", "days": days} for days in (-1, 0)
                ]
            },
            {},
            "b",
            "2026-01-01",
        ),
    ],
)
def test_unsafe_upgrade_is_rejected(change: dict[str, Any], options: dict[str, Any], path: str, value: str) -> None:
    states = site("25.03.0", "26.03.1")
    for key, new in change.items():
        states["b"][key] = {**states["b"][key], **new} if isinstance(new, dict) else new
    (error,) = planner(states, **options).errors()
    assert error.path == path and value in error.message
    assert list(planner(states, **options).plan("1")) == ["errors"]


def test_rollback_needs_a_record_and_repairs_a_stopped_member_first() -> None:
    states = site("23.03.1", "23.03.1")
    states["c"].update(problems=["stopped"], databases={})
    for host in "ab":
        states[host]["databases"]["OVN_Northbound"]["convert"] = False
    assert [error.path for error in planner(states, rollback=True).errors()] == ["ovn_upgrade_rollback"]
    states["c"]["progress"].update(name="before-upgrade-1", previous_packages={"ovn-common": "23.03.1"})
    assert [host for step, host in steps_of(planner(states, rollback=True).plan("2")) if step == "databases"] == ["c", "b", "a"]


def test_rollback_without_an_earlier_version_fails_unless_it_is_repeated() -> None:
    def paths() -> list[str]:
        return [error.path for error in planner(states, rollback=True).errors()]

    states = site("25.03.0", "25.03.0")
    for state in states.values():
        state.update(changes={}, target_ovs="3.9.0")
        state["progress"]["name"] = "before-upgrade-1"
    assert paths() == ["ovn_upgrade_rollback"]
    states["a"]["progress"]["rollback"] = True
    assert paths() == []
    # With ovn_manage_packages: false, the record is of no use until the user has installed the earlier packages.
    for state in states.values():
        state["installed"] = {}
        state["progress"].update(rollback=False, previous_packages={"ovn-common": "23.03.1"})
    assert paths() == ["ovn_upgrade_rollback"]
    for state in states.values():
        state.update(target_ovn="23.03.1", outdated=list(state["running"]))
    assert paths() == []


@pytest.mark.parametrize("added", "ae")
def test_rollback_names_the_host_that_was_added_after_the_upgrade(added: str) -> None:
    states = site("25.03.0", "23.03.1")
    for state in states.values():
        state["progress"].update(name="before-upgrade-1", previous_packages={"ovn-common": "23.03.1"})
    states[added].update(progress=asdict(Progress()), changes={}, target_ovn="25.03.0")
    (error,) = planner(states, rollback=True).errors()
    assert error.path == added and "23.03.1" in error.message


def test_resumed_run_first_checks_the_chassis_that_are_not_frozen() -> None:
    states = site()
    plan = planner(states).plan("1")
    checked = {}
    for step in steps_of(plan):
        perform(states, plan, *step)
        checked[step] = planner(states).plan("2")["verify_first"]
    assert [checked[step] for step in (("schemas", "a"), ("northd", "a"), ("northd", "c"), ("controllers", "b"))] == [
        list("abcde"),
        None,
        [],
        ["a", "b"],
    ]


def test_only_the_fail_safe_procedure_records_pinned_chassis() -> None:
    assert planner(site()).plan("now")["pinned"] == list("abcde")
    assert planner(site("25.03.0", "26.03.1")).plan("now")["pinned"] == []


def test_the_tasks_run_without_an_upgrade_only_on_request():
    states = site()
    upgrade = planner(states).plan("0")
    for step, host in steps_of(upgrade):
        perform(states, upgrade, step, host)
    for state in states.values():
        state["progress"]["active"] = False
    assert not planner(states, tasks="reboot.yml").plan("1")["hosts"] and not planner(states, tasks_always=True).plan("1")["hosts"]
    phases = planner(states, tasks="reboot.yml", tasks_always=True).plan("1")["phases"]
    assert {phase["step"]: sorted(phase["hosts"]) for phase in phases if phase["hosts"]} == {"hosts": sorted(states)}
