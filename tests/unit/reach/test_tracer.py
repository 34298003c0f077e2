# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One ovn-trace daemon can trace first packets and then replies, each with the right conntrack state."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.reach import survey, tracer

from ...support.commands import mock_run

pytestmark = pytest.mark.each_release
SERVED = {"from": "c1", "to": "db1", "port": 5432}


def test_one_connection_loads_the_flows_once(site, monkeypatch):
    started, run = [], tracer.run
    monkeypatch.setattr(survey, "PORTS_PER_CONNECTION", 1)
    mock_run(monkeypatch, tracer, lambda *command, **options: started.append(run(*command, **options)))
    assert site.expect(SERVED)["expectations"][0]["met"] and len(started) == 1


def test_results_do_not_depend_on_when_the_leading_states_end(site, monkeypatch):
    def result(lead):
        monkeypatch.setattr(survey.Survey, "_lead", lambda self, pairs: lead)
        return site.expect(
            {**SERVED, "port": 22}, SERVED, {**SERVED, "from": "c3"}, {"from": "lonely", "to": "203.0.113.5", "port": 80}, details=True
        )

    separate = result(0)
    assert [each["met"] for each in separate["expectations"]] == [False, True, False, True]
    for lead in (1, 2, 9, 200):
        assert result(lead) == separate
