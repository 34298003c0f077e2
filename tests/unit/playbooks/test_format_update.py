# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which playbooks ask for the confirmation of the format update, on the databases that release 1.1.0 deployed."""

import json
import re

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.cloud import PLACE
from ...support.effects import inputs
from ...support.effects.comparison import RECORDING, SUITE, Baseline
from ...support.effects.observations import read_rows
from ...support.effects.site import Site

pytestmark = [pytest.mark.integration, pytest.mark.each_release]
QUESTION = "To confirm, add -e ovn_accept_format=9"
# The inventory "small" from that release's recording of effects. It stays when a later release replaces the recording.
OLDER_SITE = RECORDING.with_name("small-1.1.0.json.xz")


@pytest.fixture
def site(short_path, schema_root):
    if schema_root.name != SUITE:
        pytest.skip(f"recorded with the OVN of {SUITE}")
    created = Site(short_path, PLACE, Baseline.load(OLDER_SITE).deployments["small"], inputs.Case("update", accepts_format=False))
    yield created
    created.stop()


def run(site, playbook, *arguments, **variables):
    """Return the exit status, whether the output asks, and whether the networks now have another format."""
    before = formats(site)
    site.case = inputs.Case("update", playbook, arguments=list(arguments), variables=variables, accepts_format=False)
    outcome = site.run()
    site.output = " ".join(outcome.output.split())
    print(outcome.output[-4000:])
    return outcome.status, QUESTION in site.output, not formats(site) <= before


def formats(site):
    with site.northbound.session() as session:
        (switches,) = session.read([op.select("Logical_Switch", [], ["external_ids"])])
    return {row["external_ids"].get("overlay_format") for row in switches}


def test_site_asks_before_any_change(site):
    rows = read_rows(site.northbound).keys()
    assert run(site, "site") == (2, True, False) and "changed: [" not in site.output and read_rows(site.northbound).keys() == rows
    assert run(site, "site", "--check") == (0, True, False) and "allow_direct_routing: true" in site.output
    confirmed = {"ovn_accept_format": 9, "ovn_plan_id": re.search(r"plan-[0-9a-f]{12}", site.output)[0]}
    assert run(site, "site", "-e", json.dumps(confirmed)) == (0, False, True) and "[WARNING]" not in site.output


@pytest.mark.long
def test_site_can_postpone_the_update(site):
    assert run(site, "site", ovn_accept_format="later") == (0, False, False) and "postponed" in site.output


@pytest.mark.long
def test_upgrade_asks_before_it_touches_a_host(site):
    assert run(site, "upgrade", "--check") == (0, True, False)
    assert run(site, "upgrade") == (2, True, False) and "changed: [" not in site.output
    assert run(site, "upgrade", ovn_accept_format=9, ovn_upgrade_stop_after="install") == (0, False, True)


@pytest.mark.long
def test_maintenance_and_reports_never_ask(site):
    site.bind_ports()
    assert run(site, "evacuate", ovn_hosts="h1", ovn_evacuate_force=True) == (0, False, False)
    assert run(site, "return_to_service", ovn_hosts="h1", ovn_gateway_tunnel_test=False, ovn_wait="none") == (0, False, False)
    assert run(site, "status")[1:] == (False, False) and "still have the rules of an earlier release" in site.output
    assert run(site, "drift")[1:] == (False, False)
    assert run(site, "teardown", ovn_teardown_confirm=True) == (0, False, False) and not formats(site)
