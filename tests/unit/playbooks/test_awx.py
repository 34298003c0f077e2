# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each playbook has an AWX job template with a valid survey. See also test_awx_jobs.py and tests/controller."""

from __future__ import annotations

import json
import os

import pytest

from ...support.awx import DATA, TEMPLATES
from ...support.cloud import PLACE

QUESTIONS = [question for survey in TEMPLATES.values() for question in survey]


def test_each_playbook_has_a_template():
    assert set(TEMPLATES) == {path.stem for path in (PLACE / "playbooks").glob("*.yml")} - {"awx"}


@pytest.mark.parametrize("question", QUESTIONS, ids=lambda question: question["variable"])
def test_the_survey_question_is_valid_for_awx(question):
    """An unanswered question must pass no variable, instead of an empty string. Only a confirmation has a default."""
    assert question.keys() <= {"variable", "question_name", "question_description", "type", "min", "max", "required", "choices", "default"}
    assert question.get("default") == ("false" if question["variable"] == "ovn_teardown_confirm" else None)
    assert question["type"] in {"text", "textarea", "integer", "multiplechoice"} and isinstance(question["required"], bool)
    if question["type"] == "multiplechoice":
        assert all(isinstance(choice, str) for choice in question["choices"])
    else:
        assert question["min"] == 1


def test_the_files_for_pasting_match_the_definitions():
    pasted = {
        "credential_types": [{**each, "kind": "cloud"} for each in DATA["ovn_awx_credential_types"]],
        "surveys": {playbook: {"name": "", "description": "", "spec": survey} for playbook, survey in TEMPLATES.items() if survey},
    }
    file = PLACE / "docs" / "awx.json"
    if os.environ.get("OVN_TEST_RECORD"):
        file.write_text(json.dumps(pasted, indent=2) + "\n")
    assert json.loads(file.read_text()) == pasted, "Run this test with OVN_TEST_RECORD=1, which writes docs/awx.json anew."
