# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the awx playbook. tests/controller/test_awx.py runs the playbook itself."""

from __future__ import annotations

import pytest
from ansible.utils.display import Display

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.inventory_sources import awx_warnings
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.awx import PLACEHOLDER_URL, STRICT_PARSING, AwxSite
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.diagnostics import Diagnostics
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables

from ....support.awx import DATA
from ....support.planning import Inventory

URL = "https://git.example/site.git"
EXISTING = {
    "organizations": [{"id": 1}],
    "execution_environments": [{"name": "OVN", "organization": 1}],
    "inventories": [{"id": 2, "name": "OVN", "organization": 1}],
    "inventory_sources": [{"inventory": 2, "source_path": "west", "source_vars": "---\nTOKEN: mine"}],
    "projects": [{"name": f"OVN {each}", "organization": 1, "scm_url": URL} for each in ("playbooks", "inventory")],
    "credentials": [
        {"id": 1, "name": "old", "credential_type": 1},
        {"id": 2, "name": "new", "credential_type": 1},
        *({"id": number, "name": f"vault {number}", "credential_type": 3, "inputs": {"vault_id": str(number)}} for number in (3, 4)),
    ],
    "job_templates": [{"name": "OVN site", "organization": 1, "summary_fields": {"credentials": [{"id": 1}, {"id": 3}]}}],
}


def site(variables, **existing):
    given = {f"ovn_awx_{key}": value for key, value in {"inventory_url": URL, **variables}.items()}
    return AwxSite(Variables({**DATA, **given}), {**EXISTING, **existing})


@pytest.mark.parametrize(
    ("variables", "existing", "rejected"),
    [
        ({}, {}, []),
        ({"confirm_teardown": False}, {}, ["confirm_teardown"]),
        ({}, {"projects": []}, ["playbooks_url"]),
        ({}, {"projects": [{"name": "OVN playbooks", "organization": 1, "scm_url": f"{PLACEHOLDER_URL}.git"}]}, ["playbooks_url"]),
        ({"playbooks_url": URL}, {"organizations": [{"id": 9}]}, ["name"]),
        ({}, {"organizations": []}, ["organization"]),
        ({"inventory_url": "https://git.example/east.git"}, {}, []),
        ({"inventory_path": "east", "name": "OVN"}, {}, []),
        ({"approval_timeout": "1h", "credentials": ["new", "missing"]}, {}, ["approval_timeout", "credentials"]),
    ],
)
def test_validation(variables, existing, rejected):
    assert [fault.path.removeprefix("ovn_awx_") for fault in site(variables, **existing).faults()] == rejected


@pytest.mark.parametrize(
    ("variables", "attached"),
    [
        ({}, None),
        ({"credentials": ["old"]}, None),
        ({"credentials": "new"}, ["2", "3"]),
        ({"credentials": ["vault 4"]}, ["1", "3", "4"]),
        ({"credentials": [1], "credentials_exclusive": True}, ["1"]),
        ({"credentials": []}, []),
    ],
)
def test_other_credentials_stay_attached(variables, attached):
    assert next(site(variables).templates()).get("credentials") == attached


def test_the_inventory_source_keeps_its_settings():
    assert site({}).inventory_source() == {"source_path": "west", "source_vars": {"TOKEN": "mine", **STRICT_PARSING}}


def test_only_awx_warns_and_only_about_the_group_all(monkeypatch):
    inventory = Inventory({"h0": {}}, ovn_prune=True, ansible_become=True)
    inventory.inventory.groups["ovn_chassis"].vars["ovn_tls"] = True
    assert not list(awx_warnings(inventory.site().hostvars))
    monkeypatch.setenv("AWX_PRIVATE_DATA_DIR", "/runner")
    (warning,) = awx_warnings(inventory.site().hostvars)
    assert "ovn_prune" in warning and "ovn_tls" not in warning and "ansible_become" not in warning


def test_another_inventory_is_recognized():
    assert [site(each).has_other_inventory for each in ({}, {"inventory_path": "east"}, {"inventory_url": "https://git.example/b"})] == [
        False,
        True,
        True,
    ]


def test_a_prompt_for_variables_stays_off_unless_the_workflow_needs_it():
    off = [{"name": f"OVN {name}", "ask_variables_on_launch": False} for name in ("site", "plan gate", "instances", "change")]
    existing = site({}, job_templates=off[:3], workflow_job_templates=off[3:])
    assert [each["name"] for each in existing.templates() if not each["asks_variables"]] == ["OVN instances"]
    assert not existing.workflow()["asks_variables"] and site({}, workflow_job_templates=[]).workflow()["asks_variables"]


@pytest.mark.parametrize(
    ("path", "is_discarded"), [("/runner/project/a.svg", True), ("/runner/../srv/a.svg", False), ("/runners/a.svg", False), ("", False)]
)
def test_only_awx_warns_about_output_in_the_job_directory(monkeypatch, path, is_discarded):
    warnings, settings = [], Diagnostics(Inventory({"h0": {}}, ovn_graph=path).site())
    monkeypatch.setattr(Display, "warning", lambda _self, text: warnings.append(text))
    assert settings.path("ovn_graph") == path and not warnings
    monkeypatch.setenv("AWX_PRIVATE_DATA_DIR", "/tmp/awx_1")
    assert settings.path("ovn_graph") == path and bool(warnings) == is_discarded
