# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Only ovn_tls: false deploys or keeps databases without authentication."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import central, detection, site
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import missing_roles, run_state

from ....support.example import example_variables
from ....support.planning import ManagedSite
from ....support.validation import errors

pytestmark = pytest.mark.once
TCP = {"ovn_southbound_connection": ["tcp:198.18.4.1:6642"]}
SSL = {"ovn_northbound_connection": ["ssl:198.18.4.1:6641"], "ovn_southbound_connection": ["ssl:198.18.4.1:6642"]}


@pytest.fixture(autouse=True)
def _own_run_state(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(run_state.C, "DEFAULT_LOCAL_TMP", str(tmp_path))


def detected(transport: str | None, **variables: Any) -> Context:
    """Return the context of the central host, after the detection found this transport there."""
    inventory = ManagedSite()
    inventory.variables.update(variables)
    results = [{"item": "h0", "configuration": {"transport": transport, "root": True}}]
    detection.record(Context(inventory.site(), None, {"results": results}))
    return Context(inventory.site(), None)


@pytest.mark.parametrize(("transport", "variables"), [("tcp", {}), (None, TCP), ("custom", TCP)])
def test_site_and_the_role_reject_plain_tcp_but_a_recovery_does_not(transport: str | None, variables: dict[str, Any]) -> None:
    context = detected(transport, **variables)
    central.validate(context)
    run_state.append(missing_roles.CALLS, ("play", "central", "h0"))
    for step in (site.create, central.validate):
        with pytest.raises(InvalidInput) as error:
            step(context)
        assert [fault.path for fault in error.value.faults] == ["ovn_tls"]


@pytest.mark.parametrize(
    ("transport", "variables"),
    [
        (None, {}),
        ("tls", {}),
        ("custom", SSL),
        ("tcp", {"ovn_tls": False}),
        ("tcp", {"ovn_tls": True}),
        ("tcp", {"ovn_state": "absent"}),
    ],
)
def test_tls_an_explicit_choice_and_a_removal_pass(transport: str | None, variables: dict[str, Any]) -> None:
    assert detection.transport_faults(detected(transport, **variables).site) == []


def test_validate_rejects_a_tcp_endpoint() -> None:
    assert errors({**example_variables(), **TCP}) == ["ovn_tls"]
    assert errors({**example_variables(), **TCP, "ovn_tls": False}) == []
