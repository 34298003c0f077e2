# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""There is a job template of AWX for each playbook, with questions that AWX takes. More is in test_awx_jobs.py and tests/controller."""

from __future__ import annotations

import json
import os

import pytest

from ...support.cloud import PLACE

yaml = pytest.importorskip("yaml")


class Loader(yaml.SafeLoader):
    """With the one word of Ansible's own that is used here."""


Loader.add_constructor("!unsafe", yaml.SafeLoader.construct_yaml_str)
DATA = yaml.load((PLACE / "playbooks" / "vars" / "awx.yml").read_text(), Loader)
TEMPLATES = {each["playbook"]: each.get("survey", []) for each in DATA["ovn_awx_job_templates"]}
QUESTIONS = [question for survey in TEMPLATES.values() for question in survey]


def test_each_playbook_has_a_template():
    assert {*TEMPLATES, "restore", "return_to_service"} == {path.stem for path in (PLACE / "playbooks").glob("*.yml")} - {"awx", "validate"}


@pytest.mark.parametrize("question", QUESTIONS, ids=lambda question: question["variable"])
def test_awx_takes_the_question(question):
    """By its rules; and it passes nothing where nothing is answered, instead of an empty text."""
    assert question.keys() <= {"variable", "question_name", "question_description", "type", "min", "max", "required", "choices"}
    assert question["type"] in {"text", "textarea", "integer", "multiplechoice"} and isinstance(question["required"], bool)
    if question["type"] == "multiplechoice":
        assert all(isinstance(choice, str) for choice in question["choices"])
    else:
        assert question["min"] == 1


def test_what_is_to_be_pasted_is_the_same():
    pasted = {
        "credential_types": [{**each, "kind": "cloud"} for each in DATA["ovn_awx_credential_types"]],
        "surveys": {playbook: {"name": "", "description": "", "spec": survey} for playbook, survey in TEMPLATES.items() if survey},
    }
    file = PLACE / "docs" / "awx.json"
    if os.environ.get("OVN_TEST_RECORD"):
        file.write_text(json.dumps(pasted, indent=2) + "\n")
    assert json.loads(file.read_text()) == pasted, "Run this test with OVN_TEST_RECORD=1, which writes docs/awx.json anew."
