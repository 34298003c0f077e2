# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An unchanged inventory or playbook has the same effects as with the previous release."""

import re
from collections import defaultdict

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import features
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.feature_classes import FEATURES, SITE_TAGS

from ...support.cloud import PLACE
from ...support.effects import inputs
from ...support.effects.comparison import SUITE, Baseline, differences
from ...support.effects.differences import changed_lines
from ...support.effects.observations import describe_calls, describe_rows
from ...support.effects.site import Outcome, run_case
from ...support.planning import Inventory
from ...tools.editor_schema import _variables
from .conftest import LATER

BASELINE = Baseline.load()
QUICK = [case for case in inputs.cases(BASELINE.version) if case.quick]
INVENTORIES = {case.inventory for case in inputs.cases()}
# The variables that no case sets, with the reason.
NEVER_SET = {
    "ovn_(awx|lab|lxd_import)_.*": "The playbook needs AWX, Podman or LXD.",
    "ovn_(northbound_connection|southbound_connection|accept_format)": "The simulation sets it.",
    "ovn_(ca_cert|certificate|private_key)": "The databases listen on Unix sockets.",
    "ovn_wrapper_role": "It needs a role of the user.",
}
# The optional options that no case omits, with the reason.
NEVER_OMITTED = {
    r"ovn_(ovs_ssl|pki_files)\..*": "The TLS files work only together.",
}


@pytest.mark.integration
@pytest.mark.each_release
@pytest.mark.parametrize("case", QUICK, ids=lambda case: case.name)
def test_the_effects_are_those_of_the_previous_release(schema_root, case):
    if schema_root.name != SUITE:
        pytest.skip(f"recorded with the OVN of {SUITE}")
    outcome = run_case(PLACE, BASELINE.deployments[case.inventory], case)
    assert outcome.status == case.status, outcome.output[-5000:]
    lines = BASELINE.unaccepted(case, outcome)
    assert not lines, "\n".join(["Restore the behavior, or name the corrected result in effects/accepted.yml:", *lines])


def test_the_recording_is_current_and_its_inventories_are_frozen():
    assert (BASELINE.commit, set(BASELINE.outcomes)) == (LATER[-1], {case.name for case in QUICK}), "Run compare-effects --record."
    for name, deployment in BASELINE.deployments.items():
        assert deployment.inventory == inputs.inventory(name, BASELINE.version), "Add new input in a section for the next release."


def option_uses(options, given, prefix=""):
    """Yield the path of each optional option with None, and with whether it is set in each dictionary of `given`."""
    for name, option in options.items():
        if not option.get("required"):
            yield from ((prefix + name, use) for use in (None, *(name in each for each in given)))
        if "options" in option:
            if option["type"] == "list":
                children = [item for each in given for item in each.get(name, ())]
            else:
                children = [each.get(name, {}) for each in given]
            yield from option_uses(option["options"], children, f"{prefix}{name}.")


def test_every_option_is_both_set_and_omitted():
    sites = {name: inputs.inventory(name)["all"] for name in INVENTORIES}
    given = [
        {**sites[case.inventory]["vars"], **case.variables, **own}
        for case in inputs.cases()
        for own in sites[case.inventory]["children"]["ovn_chassis"]["hosts"].values()
    ]
    uses = defaultdict(set)
    for path, use in option_uses(_variables(), given):
        uses[path].add(use)
    missing = [
        f"{verb} {path}"
        for verb, use, exempt in (("set", True, NEVER_SET), ("omit", False, NEVER_OMITTED))
        for path in uses
        if use not in uses[path] and not any(re.fullmatch(pattern, path) for pattern in exempt)
    ]
    assert not missing, f"In effects/inventories, in a section for the next release: {', '.join(missing)}"


@pytest.mark.parametrize("style", ["defaults", "explicit"])
def test_every_feature_is_used(style):
    used = set()
    for site in (inputs.inventory(name)["all"] for name in INVENTORIES if name.startswith(style)):
        inventory = Inventory(site["children"]["ovn_chassis"]["hosts"], **site["vars"])
        for name, group in site["children"].items():
            inventory.add_group(name, group["hosts"])
        used.update(name for name, hosts in features.enabled(inventory.site(), SITE_TAGS).items() if hosts)
    assert set(FEATURES) <= used


def test_every_playbook_is_imported_with_a_condition():
    plays = [play for case in inputs.cases() if isinstance(case.playbook, list) for play in case.playbook]
    imported = {play["import_playbook"].rpartition(".")[2] for play in plays if "when" in play}
    # These need a real server.
    assert {file.stem for file in (PLACE / "playbooks").glob("*.yml")} - imported == {"awx", "import_lxd"}


def test_every_accepted_difference_names_a_wrong_result():
    for entry in (entry for entries in inputs.load("accepted").values() for entry in entries):
        assert set(entry) == {"corrects", "differences"} and entry["corrects"].strip()
        assert not any(re.search(pattern, "case: added row Table[name]: key=value") for pattern in entry["differences"])


def test_a_difference_is_accepted_only_until_its_release(monkeypatch):
    monkeypatch.setattr(inputs, "load", lambda name: {"0.10.0": [{"differences": ["^a: exit status 2 became 0"]}]})
    for version, count in (("0.9.0", 0), ("0.10.0", 1)):
        baseline = Baseline("", version, outcomes={"a": Outcome(2, {})})
        assert len(baseline.unaccepted(inputs.Case("a"), Outcome(0, {}))) == count


def test_two_failures_are_no_agreement():
    assert list(differences(Outcome(2, {}), Outcome(2, {})))


def test_moved_and_repeated_lines_of_a_file_differ():
    assert list(changed_lines({"f": ["a", "drop", "b", "drop"]}, {"f": ["a", "drop", "b"]})) == ["f lost drop"]
    assert list(changed_lines({"f": ["a", "b", "drop"]}, {"f": ["drop", "a", "b"]})) == ["f lost drop", "f gained drop"]


def test_changed_and_recreated_rows_differ():
    def outcome(uuid, port):
        rows = {"r": ("Logical_Router", {"name": "lr", "nat": {uuid}}), uuid: ("NAT", {"type": "snat", "options": {"port": port}})}
        return Outcome(0, describe_rows(rows, deployed={"r", "n"}))

    def changes(old, new):
        return [line.split()[-2:] for line in differences(old, new)]

    assert changes(outcome("n", 1), outcome("n", 2)) == [["lost", "options.port=1"], ["gained", "options.port=2"]]
    assert changes(outcome("n", 1), outcome("x", 1)) == [["gained", "created=true"]]
    assert changes(outcome("x", 1), outcome("y", 1)) == []


def test_only_calls_that_can_change_a_host_are_work():
    calls = [
        {"host": "h0", "module": module, "check_mode": check_mode, "arguments": {"files": [{"path": "/a", "content": "x\ny"}]}}
        for module, check_mode in (("config", False), ("uplink", True), ("chassis_info", False))
    ]
    assert describe_calls(calls) == {"host h0 config[]": ["files[/a].content=x", "files[/a].content=y", "files[/a].path=/a"]}
