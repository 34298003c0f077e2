# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cause of a failure reaches the user."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import PlanError, succeeded
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.failures import connection_error


@pytest.mark.parametrize(
    "result",
    [
        {"msg": "Failed to install some of the specified packages", "failures": ["No package CAUSE available."]},
        {"msg": "non-zero return code", "stderr": "CAUSE\n"},
        {"msg": "apt-get failed: CAUSE\n", "stderr": "CAUSE\n"},
        {"msg": "MODULE FAILURE", "module_stdout": "CAUSE", "module_stderr": "Shared connection closed."},
        {"stderr": "CAUSE"},
    ],
)
def test_the_message_of_a_wrapped_module_has_its_cause_once(result):
    with pytest.raises(PlanError) as caught:
        succeeded({**result, "failed": True})
    assert caught.value.result["msg"].count("CAUSE") == 1 and caught.value.result.keys() >= result.keys()


def test_only_a_prompt_timeout_suggests_the_original_sudo():
    text = connection_error(Exception("Timeout (12s) waiting for privilege escalation prompt: "))
    assert "sudo.ws" in text and connection_error(Exception(text)) == text
    assert connection_error(Exception("Permission denied\r\n")) == "Permission denied"
