# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What happens to a site in ten years: its certificates age, and its hosts move to another subnet."""

import json
import re
import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest
from conftest import C1, C2, THREE, changed, known
from lab import CHASSIS, LAB, comes_true, first_process, host, rows

from ansible_collections.overlay.ovn.tests.support import aged_certificates

pytestmark = pytest.mark.usefixtures("raft_cluster")

CA_FOLDER = "/etc/overlay-ovn/authorities"
ROTATE = ("rotate.yml", "-e", "ovn_rotate=authorities")


def path(name, file):
    return Path(f"/proc/{first_process(name)}/root{file}")


def age(days):
    aged_certificates.age(days, path("host1", CA_FOLDER), *(path(name, "/etc/ovn/pki") for name in CHASSIS))


def days_left():
    files = [path(name, f"/etc/ovn/pki/{kind}/current/cert.pem") for name in CHASSIS for kind in ("central", "chassis")]
    (days,) = {round((aged_certificates.expiry(file) - datetime.now(UTC)).total_seconds() / 86400) for file in files}
    return days


def reboot():
    subprocess.run(["podman", "restart", "--time", "5", *(f"{LAB}-{name}" for name in CHASSIS)], check=True, capture_output=True)
    for name in CHASSIS:
        assert comes_true(lambda name=name: host(name).run("systemctl is-system-running").stdout.strip() in ("running", "degraded"), 180)


def traffic_flows():
    return C1.addresses() and C2.addresses() and C1.pings(C2.address("inet")) and C1.pings("198.18.1.1")


def router_answers():
    """The lab's instances lose their NICs in a reboot until site runs, so ping the router from the uplink."""
    networks = " ".join(row["networks"] for row in rows("ovn-nbctl", "Logical_Router_Port", "networks"))
    address = re.search(r"198\.18\.1\.\d+", networks)[0]
    return host("outside").run(f"ping -n -c 3 -i 0.2 -W 2 {address}").rc == 0


def test_two_year_certificates_are_issued_on_request():
    """Release 0.5.0 issued these by default."""
    THREE.succeeds("rotate.yml", "-e", "ovn_pki_certificate_days=730")
    assert days_left() == 730


def test_site_renews_early_and_the_checks_pass_until_then():
    age(730 - 200)
    THREE.succeeds("status.yml")
    THREE.succeeds("site.yml", "--check", "-e", "ovn_plan_verify=true")
    assert changed(THREE.succeeds("site.yml")) == set(CHASSIS)
    assert 3000 < days_left() <= 3650 - 530


def test_an_untouched_site_reboots_in_its_ninth_year():
    age(days_left() - 500)
    reboot()
    assert comes_true(THREE.is_whole, 120) and THREE.reaches_chassis()
    assert comes_true(router_answers, 120)


def test_site_announces_the_expiry_of_the_cas():
    age(200)
    date = aged_certificates.expiry(path("host1", f"{CA_FOLDER}/central/current/cert.pem")).date()
    run = THREE.succeeds("site.yml")
    assert f"CA certificate expires on {date}: to renew it, run the playbook rotate" in " ".join(run.text.split())
    assert days_left() == 300


def test_a_restarted_cluster_recovers_from_expired_cas():
    before = known("host1")
    age(days_left() + 1)
    reboot()
    assert not comes_true(lambda: THREE.leader("nb"), 10)
    assert host("host1").check_output("ovs-ofctl dump-aggregate br-int").endswith("flow_count=0")
    THREE.refuses("rename the CA directory", "status.yml")
    host("host1").check_output(f"mv {CA_FOLDER} {CA_FOLDER}.expired")
    THREE.succeeds("site.yml")
    assert comes_true(traffic_flows, 120)
    THREE.succeeds(*ROTATE)
    assert "certificate-expir" not in THREE.succeeds("status.yml").text
    assert days_left() == 3650
    # A chassis deletes its row in a clean shutdown, and registers again.
    assert {**known("host1"), "chassis": []} == {**before, "chassis": []}


@pytest.mark.parametrize(("old", "new"), [("198.18.0", "198.18.7"), ("198.18.7", "198.18.0")], ids=["away", "back"])
def test_all_members_move_to_another_subnet(old, new):
    before = known("host1")
    for name in CHASSIS:
        ending = f"1{name[-1]}/24 dev br-underlay"
        host(name).check_output(f"ip address del {old}.{ending} && ip address add {new}.{ending}")
    assert comes_true(lambda: not THREE.leader("nb") and not THREE.leader("sb"), 60)
    address = new + ".1{{ inventory_hostname[-1] }}"
    inventory = ("-e", json.dumps({"ovn_central_address": address, "ovn_encap_ip": address}))
    refusal = THREE.play("site.yml", *inventory)
    assert refusal.rc == 2 and "central_recover playbook with -e ovn_central_confirm=true" in " ".join(refusal.text.split())
    assert "file away" not in refusal.text
    THREE.succeeds("central_recover.yml", "-e", "ovn_central_confirm=true", *inventory)
    THREE.succeeds("site.yml", *inventory)
    assert comes_true(traffic_flows, 120) and THREE.reaches_chassis()
    assert known("host1") == before
