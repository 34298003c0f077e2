# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A locked package manager is waited for, and a temporary failure leaves no masquerading host without the underlay firewall."""

from types import SimpleNamespace

import pytest

pytest.importorskip("ansible.cli")

from ansible_collections.overlay.ovn.plugins.action import _builtin, _packages
from ansible_collections.overlay.ovn.plugins.module_utils.system import package_lock
from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import CommandError
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import packages
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.underlay_firewall.feature import UnderlayFirewall
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.commands import mock_run
from ....support.planning import Inventory

pytestmark = pytest.mark.once
LOCKED = "E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 7 (unattended-upgr)"
TIMED_OUT = "E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), is another process using it?"
FORBIDDEN = "E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), are you root?"
OFFLINE = "Failed to update apt cache: Temporary failure resolving 'deb.debian.org'"
BRIDGE = {"name": "br0", "type": "bridge", "managed": True}
FOREVER = package_lock.MAX_SECONDS // package_lock.PAUSE + 1


@pytest.fixture(autouse=True)
def _clock(monkeypatch):
    pauses = []
    monkeypatch.setattr(package_lock, "time", SimpleNamespace(sleep=pauses.append, monotonic=lambda: sum(pauses)))


def install_nftables(monkeypatch, errors, forwards=False, family="Debian", **variables):
    """Run the task of the underlay firewall while the package manager returns these errors. Return its outcome and its attempts."""
    inventory = Inventory({"h0": {}}, **variables)
    inventory.play["ansible_facts"] = {"os_family": family}
    site = inventory.site()
    firewall, attempts = UnderlayFirewall(site), []
    firewall.record_check({"forwards": forwards})
    arguments = {"names": ["nftables"], "warning": firewall.package_warning, "fail_if_busy": firewall.forwards}
    action = _packages.ActionModule.__new__(_packages.ActionModule)
    action._task, action._templar = SimpleNamespace(args=arguments, check_mode=False, environment=None), None

    def run(_action, task, _variables):
        if task.name not in ("ansible.builtin.apt", "ansible.builtin.package"):
            return {"checks": [{"result": {}}]}
        assert {"LANGUAGE": "C"} in action._task.environment
        attempts.append(task.name)
        return {"failed": True, "msg": errors[len(attempts) - 1]} if len(attempts) <= len(errors) else {"changed": True}

    monkeypatch.setattr(_packages, "subtask", lambda _action, name, options: SimpleNamespace(name=name, args=options))
    monkeypatch.setattr(_packages, "run_subtask", run)
    monkeypatch.setattr(_packages, "Site", lambda _variables: site)
    result = action._result({"inventory_hostname": "h0"})
    return "failed" if result.get("failed") else "warned" if journal.read().notices else "installed", len(attempts)


@pytest.mark.parametrize(
    ("errors", "options", "expected"),
    [
        ([LOCKED, TIMED_OUT, LOCKED], {}, ("installed", 4)),
        (["System management is locked by the application with pid 7 (zypper)."], {"family": "Suse"}, ("installed", 2)),
        ([LOCKED] * FOREVER, {}, ("warned", FOREVER)),
        ([LOCKED] * FOREVER, {"forwards": True}, ("failed", FOREVER)),
        ([FORBIDDEN], {}, ("warned", 1)),
        ([OFFLINE], {"forwards": True}, ("warned", 1)),
        ([OFFLINE], {"ovn_uplinks": [BRIDGE]}, ("failed", 1)),
        ([OFFLINE], {"ovn_uplinks": [{**BRIDGE, "state": "absent"}]}, ("warned", 1)),
        ([OFFLINE], {"ovn_uplinks": [BRIDGE], "ovn_uplink_parents": {"br0": "none"}}, ("warned", 1)),
        ([], {"ovn_uplinks": [{**BRIDGE, "unknown": 1}]}, ("installed", 1)),
    ],
)
def test_the_installation_of_nftables(monkeypatch, capsys, errors, options, expected):
    assert install_nftables(monkeypatch, errors, **options) == expected
    assert capsys.readouterr().out.count("h0: the package manager is busy") == (expected[1] > 1)


@pytest.mark.parametrize(("defaults", "attempts"), [({}, FOREVER), ({"lock_timeout": 1800}, 181)])
def test_apt_does_not_wait_while_service_restarts_are_forbidden(monkeypatch, defaults, attempts):
    timeouts = []

    def run(_action, task, _variables):
        timeouts.append(task.args["lock_timeout"])
        return {"failed": True, "msg": LOCKED if task.environment[-1]["LANGUAGE"] == "C" else "Sperre konnte nicht erlangt werden"}

    monkeypatch.setattr(_builtin, "run_subtask", run)
    task = SimpleNamespace(args={"policy_rc_d": 101, **defaults}, delegate_to=None, environment=[{"LANGUAGE": "de_DE:de"}])
    assert _builtin.ActionModule.__new__(_builtin.ActionModule)._run_apt(task, {"inventory_hostname": "h0"})["failed"]
    assert timeouts == [0] * attempts


def test_an_upgrade_allows_restarts_while_it_waits_for_dpkg(monkeypatch, tmp_path):
    policy, errors, pauses = tmp_path / "policy-rc.d", [CommandError(LOCKED)] * 2, []

    def run(*command, **_options):
        assert policy.exists()
        if command[0] == "apt-get" and "-oDPkg::Lock::Timeout=0" in command and errors:
            raise errors.pop()
        return ""

    monkeypatch.setattr(packages, "POLICY", policy)
    monkeypatch.setattr(package_lock.time, "sleep", lambda _seconds: pauses.append(policy.exists()))
    mock_run(monkeypatch, packages, run)
    packages.install({"ovn-host": "2"}, 60)
    assert pauses == [False, False]


def test_a_hold_waits_for_dpkg(monkeypatch):
    errors = [CommandError("apt-mark hold failed: dpkg: error: dpkg frontend lock was locked by /usr/bin/python3 process with pid 7")] * 2

    def run(*_command):
        if errors:
            raise errors.pop()

    mock_run(monkeypatch, packages, run)
    packages.hold(["ovn-host"])
    assert not errors
