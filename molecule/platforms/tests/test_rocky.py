# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The quick start on the imitation of Rocky Linux 9. Each test starts where the previous one ended."""

from __future__ import annotations

import re

from lab import Instance, comes_true, host
from quick_start import QuickStart, login, printed_commands

PRIVATE = "/usr/local/lib/overlay-ovn/python"
RDO = "dnf install --assumeyes centos-release-openstack-epoxy"
NFV_PACKAGES = ["openvswitch3.5", "ovn26.03-central", "ovn26.03-host"]
ROLE = {"hosts": "host1", "gather_facts": False, "vars": {"ovn_tls": False}, "roles": ["overlay.ovn.central"]}
SITE = QuickStart("host1", ovn_pypi_libraries=True)


def ovn_packages() -> list[str]:
    return sorted(SITE.sh("rpm --query --all --queryformat '%{NAME} ' '*ovn*' 'openvswitch*'").split())


def test_a_role_reports_the_error_of_dnf_with_the_remedy() -> None:
    error = QuickStart("host1").play(ROLE, fails=True).text
    assert "No package ovn26.03-central available" in error and "centos-release-nfv-openvswitch" in error, error[-2000:]


def test_missing_repositories_are_reported_before_any_change() -> None:
    assert "connected" in SITE.sh("nmcli --get-values GENERAL.STATE device show eth0")
    error = QuickStart("host1").rejected()
    assert all(text in error for text in (*NFV_PACKAGES, "python3-ovsdbapp", "ovn_pypi_libraries: true", f"`{RDO}`")), error[-2000:]
    SITE.sh(re.findall(r"run `(.*?)`", error)[0])


def test_a_host_with_rdo_gets_its_packages() -> None:
    SITE.sh(RDO)
    plan = QuickStart("host1").play("site", "--check", "--tags=central,chassis").text
    SITE.sh("echo enabled=0 >> /etc/yum.repos.d/rdo.repo")
    on_request = QuickStart("host1").play({**ROLE, "module_defaults": {"ansible.builtin.dnf": {"enablerepo": "rdo"}}}, "--check").text
    SITE.sh("rpm --erase centos-release-openstack-epoxy && rm /etc/yum.repos.d/rdo.repo")
    assert "install rdo-ovn-central, python3-ovsdbapp" in plan and "install rdo-ovn-host, rdo-openvswitch" in plan and not ovn_packages()
    assert "install rdo-ovn-central" in on_request


def test_a_missing_pypi_mirror_is_reported_before_any_change() -> None:
    error = SITE.rejected()
    assert "No matching distribution" in error and "/etc/pip.conf" in error and "No enabled repository" not in error
    SITE.sh("echo 'find-links = /srv/pypi' >> /etc/pip.conf")


def test_nfv_packages_and_private_libraries_pass_packets() -> None:
    (command,) = SITE.deploy()
    assert "ovnbr0" in command and ovn_packages() == NFV_PACKAGES
    assert SITE.host.file(f"{PRIVATE}/ovsdbapp").is_directory and SITE.host.run("/usr/bin/python3 -c 'import ovsdbapp'").rc


def test_a_pinned_chassis_accepts_the_version_of_an_rpm_build() -> None:
    assert "-57.el9fdp-" in SITE.sh("ovn-nbctl get NB_Global . options:northd_internal_version")
    SITE.variables["ovn_chassis_settings"] = {"match_northd_version": True}
    SITE.play("site")
    SITE.assert_settled()


def test_reboot() -> None:
    SITE.reboot()
    SITE.assert_settled()


def test_the_ports_are_opened_only_for_a_second_host() -> None:
    def connects(name: str) -> bool:
        return host(name).run("nc -z -w 3 198.18.0.11 6642").rc == 0

    site = QuickStart("host1", ovn_pypi_libraries=True)
    site.inventory["all"]["children"]["ovn_chassis"]["hosts"]["host2"] = {
        **login("host2"),
        "ansible_become_exe": "sudo.ws",
        "ovn_pypi_libraries": None,
    }
    (command,) = (each for each in printed_commands(site.play("site", "--check", "--tags=chassis")) if "firewall-cmd" in each)
    assert "port=6081" in command and not connects("host2")
    site.sh(command)
    assert connects("host2") and not connects("outside") and comes_true(site.reaches_the_outside)


def test_packaged_libraries_replace_the_private_ones_although_ansible_finds_another_python() -> None:
    # With auto, Ansible's warning names the interpreter.
    site = QuickStart("host1", ovn_pypi_libraries=False, ansible_python_interpreter="auto")
    site.variables["ovn_instances"].append(
        {"name": "c2", "host": "host1", "nics": [{"network": "net1", "netns": "c2", "configure_netns": True}]}
    )
    site.sh(RDO)
    assert "/usr/local/bin/python3.13" in site.play("site").text and site.host.run("python3.13 -c 'import pyroute2'").rc
    assert not site.host.file(PRIVATE).exists and ovn_packages() == NFV_PACKAGES
    assert comes_true(lambda: Instance("c2", "host1", "net1", "c2").pings("10.173.1.2"))
