# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The topology_graph task: draw the logical topology and its placement on chassis."""

from __future__ import annotations

from ..arguments import CONNECTION, endpoints, merge
from ..connect import Connection, read_only
from ..errors import Fault, InvalidInput
from ..picture.formats import FORMATS, HTML, drawn
from ..picture.views import logical, physical
from ..reach.survey import Survey
from .reachability import EXPECTATIONS, told

LOGICAL, PHYSICAL = "logical", "physical"
ARGUMENTS = merge(
    {
        "format": {"type": "str", "choices": list(FORMATS), "default": HTML},
        "view": {"type": "str", "choices": [LOGICAL, PHYSICAL], "default": LOGICAL},
        "title": {"type": "str", "default": "OVN"},
        "expectations": EXPECTATIONS,
        "sb_connection": endpoints("OVN_SB_DB", None),
    },
    CONNECTION,
)


@read_only
def run_topology_graph(params: dict, connection: Connection) -> dict:
    """Draw the topology and return the module result."""
    expectations = params["expectations"] if params["format"] == HTML else []
    if expectations and not connection.sb:
        raise InvalidInput([Fault("expectations", "tracing requires the southbound database. Set sb_connection.")])
    if params["view"] == PHYSICAL and not connection.sb:
        raise InvalidInput([Fault("view", "the physical view requires the southbound database. Set sb_connection.")])
    survey = Survey.of(connection)
    views = (
        [physical(survey)] if params["view"] == PHYSICAL else [logical(survey), *([physical(survey)] if survey.placement.chassis else [])]
    )
    ways = [told(each, survey) for each in survey.evaluate(expectations, partly=True) if each.expectation.wanted]
    return {"changed": False, "graph": drawn(params["format"], params["title"], views, ways)}
