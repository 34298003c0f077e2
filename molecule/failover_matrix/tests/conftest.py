# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deploy each layout once, and report the measured loss."""

import pytest
from lossbook import FOLDER
from matrix_lab import LAYOUTS, RECOVERIES, REPORT, Site, add_ipv6_to_the_underlay, start_servers
from traffic import sending

HEAD = ["Seconds of loss", f"{'physical uplink':>24}{'managed bridge':>24}", "  out4   in4  out6   in6" * 2]
QUIET_HEAD = ["Seconds until inbound traffic works again", f"{'net1':>12}{'net2':>12}", "   in4   in6" * 2]


@pytest.fixture(name="deploy", scope="session")
def deploy_fixture():
    add_ipv6_to_the_underlay()
    deployed = {}

    def deploy(site):
        if site.layout not in deployed:
            deployed[site.layout] = False
            site.play("site")
            deployed[site.layout] = True
        assert deployed[site.layout], "The deployment failed in an earlier test."
        start_servers()

    return deploy


@pytest.fixture(name="site")
def site_fixture(layout, deploy):
    """Violations are reported at the end of a test, so that it still repairs the site and measures its other events."""
    site = Site(layout)
    deploy(site)
    with sending(site.flows.values()):
        site.await_health()
        yield site
    assert not site.violations, site.violations


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: list(LAYOUTS).index(item.callspec.params["layout"]))


def pytest_terminal_summary(terminalreporter):
    FOLDER.mkdir(parents=True, exist_ok=True)
    for name, head, lines in (("failover-matrix", HEAD, REPORT), ("failover-cables", QUIET_HEAD, RECOVERIES)):
        if lines:
            table = "".join(f"{line}\n" for line in (*head, *lines))
            terminalreporter.write(table)
            (FOLDER / f"{name}.txt").write_text(table, encoding="utf-8")
