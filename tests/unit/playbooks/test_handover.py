# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks copy the NAT state around a move. The databases are real, and the hosts' answers are simulated."""

from __future__ import annotations

import threading
from contextlib import contextmanager

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.connect import Connection
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import NAT_STATE_OWNER
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.temporary_rows import Pair, create_pairs

from .test_carrier import cloud  # noqa: F401  # pylint: disable=unused-import

pytestmark = pytest.mark.once
ENTRIES = {"overlay-net0-lr/snat": "private-connections"}
ANSWERS = {"overlay.ovn._nat_state": {"h0": {"zones": ENTRIES}, "central": {"zones": ENTRIES}}}
WARNING = "[WARNING]: Established connections can break"


@pytest.fixture
def site(cloud):  # noqa: F811
    return cloud


@contextmanager
def taking_over(site, host):
    """Bind the router to a host when h0 has left, as its ovn-controller would."""
    stopped = threading.Event()

    def follow():
        while not stopped.wait(0.5):
            if "id-h0" not in site.members():
                site.activate(host)
                return

    thread = threading.Thread(target=follow)
    thread.start()
    try:
        yield
    finally:
        stopped.set()
        thread.join()


def evacuate(site, *options, book="evacuate.yml", successor="h1", **variables):
    with taking_over(site, successor):
        done = site.maintain(book, *options, failed=None, **{"ovn_hosts": "h0", "scale_answers": ANSWERS, **variables})
    assert "temporary_groups" not in site.info()["membership"]
    return done


def copies(done):
    calls = [each["args"] for each in done.modules if each["module"].endswith("._nat_state")]
    return [(each["chassis"], each.get("zones"), each["replace"]) for each in calls]


COPIES = [("id-h0", None, True), ("id-h1", ENTRIES, True), ("id-h0", None, False), ("id-h1", ENTRIES, False)]


def test_evacuate_copies_before_and_after_the_move_and_shows_no_entry(site):
    done = evacuate(site, "-vvv")
    assert done.status == 0 and copies(done) == COPIES and "private-connections" not in done.text, done.text


@pytest.mark.long
def test_a_gateway_that_leaves_too_gets_only_the_first_copy(site):
    done = evacuate(site, ovn_hosts="h0,h1", successor="h2")
    assert [chassis[3:] for chassis, *_rest in copies(done)] == ["h0", "h1", "h2", "h0", "h2"], done.text


@pytest.mark.long
def test_decommission_copies_unless_it_is_a_preview(site):
    assert not copies(evacuate(site, book="decommission.yml"))
    done = evacuate(site, book="decommission.yml", ovn_decommission_confirm=True)
    assert copies(done) == COPIES, done.text


@pytest.mark.long
@pytest.mark.parametrize(
    ("options", "variables"), [([], {"ovn_hosts": "h2"}), (["--check"], {}), ([], {"ovn_gateway_handover": False})], ids=str
)
def test_no_task_runs_without_a_move_or_if_it_is_turned_off(site, options, variables):
    done = evacuate(site, *options, **variables)
    assert done.status == 0 and not copies(done) and "Prepare the next gateways" not in done.text, done.text


@pytest.mark.long
def test_a_failed_copy_gives_one_warning(site):
    done = evacuate(site, scale_failing="overlay.ovn._nat_state")
    assert done.status == 0 and len(copies(done)) == 1 and done.text.count(WARNING) == 1 and "ignoring" not in done.text, done.text


@pytest.mark.long
@pytest.mark.parametrize("force", [False, True])
@pytest.mark.parametrize("down", ["h0", "h1"])
def test_an_unreachable_gateway_is_not_a_failed_host(site, down, force):
    site.down = [down]
    done = evacuate(site, ovn_evacuate_force=force)
    assert done.status == 0 and "NAT state" in done.text.partition("[WARNING]")[2] and "id-h0" not in site.members(), done.text
    assert "Not updated" not in done.text and len(copies(done)) == (2 if (down, force) == ("h1", True) else 0), done.text


@pytest.mark.long
def test_invalid_variables_of_the_next_gateway_give_one_warning(site):
    done = evacuate(site, ovn_evacuate_force=True, ovn_ovs_connection="{{ [] if inventory_hostname != 'h1' else 1 / 0 }}")
    assert done.status == 0 and done.text.count(WARNING) == 1, done.text


@pytest.mark.long
def test_a_users_play_does_not_connect_to_an_unreachable_gateway_again(site):
    site.down = ["h1"]
    tasks = [{"import_role": {"name": "overlay.ovn.network", "tasks_from": "evacuate"}}]
    done = evacuate(site, book=[{"hosts": "h0", "gather_facts": False, "tasks": tasks}])
    assert done.status == 0 and not copies(done) and "Ansible cannot reach it" in " ".join(done.text.split()), done.text


@pytest.mark.long
@pytest.mark.parametrize("book", ["site.yml", "evacuate.yml", "return_to_service.yml"])
def test_the_next_run_deletes_the_rows_of_an_interrupted_one(site, book):
    create_pairs(Connection.of({**site.connections, "timeout": 30}), NAT_STATE_OWNER, [Pair("id-h1", "id-h0", "overlay-net0-ls-int")])
    done = site.maintain(book, failed=None, ovn_hosts="h2", ovn_gateway_tunnel_test=False)
    assert done.status == 0 and "temporary_groups" not in site.info()["membership"], done.text
