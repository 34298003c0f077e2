# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Example tests for the collection's playbooks/inventory.example. Replace its names and addresses with yours."""

import pytest
import testinfra

# A test with the argument "host" runs once for each of these hosts or groups.
testinfra_hosts = ["ovn_chassis"]


def connects(source: str, address: str, port: int) -> bool:
    """Open a TCP connection. Testinfra's addr module waits only a second, which a first connection can exceed on a busy machine."""
    return testinfra.get_host(f"ansible://{source}").run_test("nc -z -w 20 %s %s", address, str(port)).succeeded


@pytest.fixture(scope="module")
def web():
    """Listen on two ports. Instances in the lab run no services, so any other port is unreachable even without an ACL."""
    instance = testinfra.get_host("ansible://web1")
    listeners = [instance.check_output("nc -lk %s >/dev/null 2>&1 & echo $!", port) for port in ("80", "22")]
    yield instance
    instance.run("kill %s %s", *listeners)


def test_ovn_controller_runs(host):
    assert host.service("ovn-controller").is_running


def test_the_acl_allows_http(web):
    assert connects("c1", "10.10.1.20", 80)


def test_the_acl_blocks_ssh(web):
    assert connects("web1", "10.10.1.20", 22)
    assert not connects("c1", "10.10.1.20", 22)


def test_the_forward_works_from_outside(web):
    assert connects("lab_router", "198.18.2.10", 80)
