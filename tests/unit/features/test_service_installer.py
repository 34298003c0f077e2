# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""When the services of features restart, and which directories their sandbox leaves writable."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.timers import timer
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import monitor, task
from ansible_collections.overlay.ovn.plugins.module_utils.services import installer
from ansible_collections.overlay.ovn.plugins.module_utils.system import units
from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import CommandError
from ansible_collections.overlay.ovn.plugins.module_utils.system.host_changes import Host

from ...support.commands import mock_run
from ..cluster.conftest import params

pytestmark = pytest.mark.once


def failover(value, check_mode):
    return task.run_uplink_failover(params(task.ARGUMENTS, {"central": True, "nb_connection": [f"unix:/{value}"]}), check_mode)["changed"]


def schedule(value, check_mode):
    host = Host(check_mode, 1)
    timer.Timer("job", "", host).install(monitor.serve, {"folder": "/srv"}, [f"OnActiveSec={value}"], [])
    return bool(host.diff)


@pytest.mark.parametrize("install", [failover, schedule])
def test_changed_settings_restart_the_service_even_after_a_failed_run(install, tmp_path, monkeypatch):
    for owner, name in ((installer, "UNITS"), (installer, "PROGRAMS"), (units, "RUN")):
        monkeypatch.setattr(owner, name, tmp_path)

    def apply(value, check_mode=False, failing=""):
        """Return whether the run reports a change, and whether it restarts the unit."""
        verbs = []

        def systemctl(_program, verb, *_arguments, **_options):
            if verb == failing:
                raise CommandError(verb)
            verbs.append(verb)
            return "ActiveState=active\nUnitFileState=enabled"

        mock_run(monkeypatch, units, systemctl)
        monkeypatch.setattr(units, "SYSTEMCTL", "true")
        return install(value, check_mode), "restart" in verbs

    assert [apply(30), apply(40, True), apply(30), apply(40)] == [(True, True), (True, False), (False, False), (True, True)]
    for value, verb in enumerate(("daemon-reload", "restart")):
        with pytest.raises(CommandError):
            apply(value, failing=verb)
        assert [apply(value, True), apply(value), apply(value)] == [(True, False), (True, True), (False, False)]


@pytest.mark.parametrize(
    ("directory", "system", "home"),
    [("/var/backups", "full", "read-only"), ("/root", "full", "no"), ("/etc/a b", "yes", "read-only"), ("/usr/local/x", "no", "read-only")],
)
def test_the_directory_of_a_timer_stays_writable(directory, system, home, tmp_path):
    (tmp_path / "link").symlink_to(directory)
    for path in (directory, str(tmp_path / "link")):
        assert f"ProtectSystem={system}\nProtectHome={home}\n" in installer.confinement(path)
