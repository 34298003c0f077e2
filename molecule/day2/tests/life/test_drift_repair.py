# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The site playbook finds and repairs each kind of host drift, and leaves the other hosts alone."""

from __future__ import annotations

import os

import pytest
from conftest import changed, cut_off, play, site
from lab import comes_true, host

# The command that causes the drift, and one that succeeds only without it.
DRIFT = {
    "package": ("dpkg --remove --force-depends python3-pyroute2", "python3 -c 'import pyroute2'"),
    "disabled unit": ("systemctl disable ovn-host", "systemctl is-enabled ovn-host"),
    "stopped unit": ("systemctl stop ovn-northd", "systemctl is-active ovn-northd"),
    "file": ("echo '# edited' >> /etc/default/ovn-central", "! grep edited /etc/default/ovn-central"),
    "certificate": ("rm /etc/ovn/pki/chassis/current/cert.pem", "test -s /etc/ovn/pki/chassis/current/cert.pem"),
    "OVS key": ("ovs-vsctl set open . external_ids:ovn-encap-type=vxlan", "ovs-vsctl get open . external_ids:ovn-encap-type | grep geneve"),
    "uplink": ("ovs-vsctl del-port eth1", "ovs-vsctl port-to-br eth1"),
    "interface": ("ip -n p link delete eth0", "ip -n p link show eth0"),
}
LONG = pytest.mark.skipif(not os.environ.get("OVN_TEST_LONG"), reason="part of make test-long")


# One kind per host, so that each must be detected by itself. Drift on the central host makes all hosts run their roles.
@pytest.mark.parametrize(
    "kinds",
    [
        {"host1": "interface", "host2": "OVS key", "host3": "disabled unit"},
        {"host1": "uplink", "host2": "certificate", "host3": "package"},
        pytest.param({"host1": "file"}, marks=LONG),
        pytest.param({"host1": "stopped unit"}, marks=LONG),
    ],
    ids=lambda kinds: ", ".join(kinds.values()),
)
def test_drift_is_repaired(kinds):
    for name, kind in kinds.items():
        host(name).check_output(DRIFT[kind][0])
        assert host(name).run(DRIFT[kind][1]).rc != 0, kind
    run = play("site.yml", site())
    assert run.rc == 0 and {name for name, count in changed(run).items() if count} == set(kinds), run.text
    for name, kind in kinds.items():
        assert host(name).run(DRIFT[kind][1]).rc == 0, kind
    assert comes_true(lambda: not cut_off(site(), set()), 60), cut_off(site(), set())


def test_an_unchanged_site_runs_no_role():
    run = play("site.yml", site())
    assert run.rc == 0 and not any(changed(run).values()) and run.text.count("\nTASK [") <= 40, run.text
