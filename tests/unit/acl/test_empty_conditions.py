# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A condition of a rule that evaluates to nothing is an error, except in stored ACLs."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.rule import CONDITIONS
from ansible_collections.overlay.ovn.plugins.module_utils.network.document import compiler
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.offline import validate

from ...support.planning import Inventory, trusted
from ...support.servers import Server
from ..document.conftest import Site, network, nic
from ..modules import test_role_network

pytestmark = pytest.mark.once
JOINED = "{{ admins | join(',') }}"


def acl(**rule: Any) -> dict[str, Any]:
    return {"name": "ssh", "ingress": [{"action": "allow", "protocol": "tcp", **rule}]}


def rejected(**variables: Any) -> list[str]:
    """Return the paths of the errors that the validate playbook reports."""
    inventory = Inventory({"h1": {"ansible_host": "198.18.0.1"}}, **variables)
    inventory.play |= {"ansible_skip_tags": [], "common_offline": True}
    try:
        validate.run(Context(inventory.site(), None))
    except PlanError as exc:
        return re.findall(r"^Error: ([^ :]+)", "\n".join(exc.result["report"]), re.MULTILINE)
    return []


@pytest.mark.parametrize("option", CONDITIONS)
def test_an_empty_value_is_rejected_unless_the_rule_is_disabled(northbound: Server, option: str) -> None:
    site = Site(northbound)
    empty_lists = () if option.startswith(("protocol", "icmp")) else ([], [""], ",", [" ", ""])
    for value in (None, "", " ", *empty_lists):
        with pytest.raises(InvalidInput) as error:
            site.apply({"network_acls": [acl(**{option: value})]})
        assert [fault.path for fault in error.value.faults] == [f"network_acls[0].ingress[0].{option}"]
    with pytest.raises(InvalidInput, match=rf"egress\[0\]\.{option}"):
        site.apply({"network_acls": [{"name": "ssh", "egress": acl(**{option: ""}, action="drop")["ingress"]}]})
    assert not any(site.rows().values())
    assert site.apply({"network_acls": [acl(**{option: ""}, state="disabled")]})["changed"]
    assert option not in site.info()["document"]["network_acls"][0]["ingress"][0]


@pytest.mark.parametrize("option", CONDITIONS)
def test_a_deployed_rule_blocks_neither_a_recovery_nor_a_deletion(northbound: Server, option: str) -> None:
    """Earlier releases stored such a rule without the option."""
    site, rule = Site(northbound), {"action": "allow"}
    listed = {"name": "any", "ingress": [{**rule, option: ""}]}
    with pytest.raises(InvalidInput):
        site.apply({"network_acls": [listed]}, accept_deployed=True)
    for deletion in ({"network_acls": [listed], "state": "absent"}, {"network_acls": [{**listed, "state": "absent"}]}):
        site.apply({"network_acls": [{"name": "any", "ingress": [rule]}]})
        with pytest.raises(InvalidInput):
            site.apply({"network_acls": [listed]})
        recovery = site.apply({"network_acls": [listed]}, accept_deployed=True)
        assert not recovery["changed"] and f"ingress[0].{option}" in str(recovery["warnings"])
        assert site.apply({"network_acls": deletion.pop("network_acls")}, **deletion)["changed"] and not any(site.rows().values())


def test_a_stored_empty_list_blocks_neither_other_tasks_nor_a_rollback(
    northbound: Server, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    site = Site(northbound)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(compiler, "drop_empty_conditions", lambda _acl, **_options: ())
        site.apply({"networks": [network(network="none", security_acls=["ssh"])], "network_acls": [acl(source=[])]})
    assert site.apply({"network_nics": [nic("c1", 11)]})["changed"]
    before = site.info()["document"]
    saved = site.apply({"network_acls": [acl(source="10.0.0.1")]}, backup=True, backup_dir=str(tmp_path))
    site.apply({}, rollback=saved["backup_file"], backup_dir=str(tmp_path))
    assert site.info()["document"] == before and before["network_acls"][0]["ingress"][0]["source"] == []


@pytest.mark.parametrize(
    ("source", "is_valid"),
    [("", False), (trusted("{{ ['10.0.0.1'] | join(',') }}"), True), (trusted(JOINED), False), (None, False), (" ", False), ([], False)],
)
@pytest.mark.parametrize("is_indirect", [False, True])
def test_the_validate_playbook_rejects_an_empty_condition(source: Any, is_valid: bool, is_indirect: bool) -> None:
    acls = [acl(source=source), {**acl(protocol="udp"), "name": "dns"}]
    listed = trusted("{{ team_acls + [] }}") if is_indirect else acls
    assert rejected(admins=[], team_acls=acls, ovn_network_acls=listed) == ([] if is_valid else ["ovn_network_acls[0].ingress[0].source"])


@pytest.mark.parametrize("option", ["protocol", "icmp_type", "icmp_code"])
def test_the_validate_playbook_rejects_a_blank_template_for_a_single_value(option: str) -> None:
    acls = [acl(**{"protocol": "icmp4", option: trusted(JOINED)})]
    assert rejected(admins=[], ovn_network_acls=acls) == [f"ovn_network_acls[0].ingress[0].{option}"]


def test_an_empty_condition_is_rejected_wherever_it_comes_from(northbound: Server, tmp_path: Path) -> None:
    connection = {"nb_connection": northbound.endpoint}
    template = tmp_path / "acls.j2"
    template.write_text(json.dumps([acl(source=JOINED)]))
    computed = [
        "{{ acl_fact }}",
        f"{{{{ lookup('template', '{template}') | from_yaml }}}}",
        "{{ query('vars', *query('varnames', '^team_')) | flatten }}",
    ]
    invalid: list[dict[str, Any]] = [
        *({"overlay.ovn.network_acl": {**acl(source=each), **connection}} for each in (JOINED, "", None)),
        *({"overlay.ovn.network_acl": {**acl(**{each: JOINED}), **connection}} for each in ("protocol", "icmp_type")),
        *({"overlay.ovn.networks": {"network_acls": each, **connection}} for each in computed),
        {"include_role": {"name": "overlay.ovn.network"}, "vars": {"ovn_network_acls": computed[0]}},
    ]
    rescue = [{"set_fact": {"errors": "{{ errors + [ansible_failed_result.msg] }}"}}]
    tasks = [
        {"set_fact": {"acl_fact": [acl(source=JOINED)]}},
        *({"block": [task], "rescue": rescue} for task in invalid),
        {"assert": {"that": f"errors | select('search', 'ingress.*the value is empty') | length == {len(invalid)}"}},
        {"overlay.ovn.network_acl": {**acl(source="{{ missing | default(omit) }}"), "name": "any", **connection}},
    ]
    test_role_network.Site(northbound, tmp_path).play(tasks, admins=[], errors=[], team_acls=[acl(source=JOINED)])
    assert [each["name"] for each in Site(northbound).info()["document"]["network_acls"]] == ["any"]
