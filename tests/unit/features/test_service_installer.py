# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""When the services of features restart, and which directories their sandbox leaves writable."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.runtimes import Docker
from ansible_collections.overlay.ovn.plugins.module_utils.features.timers import timer
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import monitor, task
from ansible_collections.overlay.ovn.plugins.module_utils.services import installer
from ansible_collections.overlay.ovn.plugins.module_utils.system import drop_ins, units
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


@pytest.mark.parametrize(("state", "started"), [("active", False), ("inactive", True), ("failed", True)])
def test_an_unchanged_service_is_started_unless_it_runs(state, started, tmp_path, monkeypatch):
    verbs = []

    def systemctl(_program, verb, *_arguments, **_options):
        verbs.append(verb)
        return f"ActiveState={state}\nUnitFileState=enabled"

    mock_run(monkeypatch, units, systemctl)
    monkeypatch.setattr(units, "SYSTEMCTL", "true")
    monkeypatch.setattr(units, "RUN", tmp_path)
    installer.install(host := Host(False, 1), ["job.service"], {})
    assert ("restart" in verbs, bool(host.diff)) == (started, started)


@pytest.mark.parametrize(
    ("directory", "system", "home"),
    [("/var/backups", "full", "read-only"), ("/root", "full", "no"), ("/etc/a b", "yes", "read-only"), ("/usr/local/x", "no", "read-only")],
)
def test_the_directory_of_a_timer_stays_writable(directory, system, home, tmp_path):
    (tmp_path / "link").symlink_to(directory)
    for path in (directory, str(tmp_path / "link")):
        assert f"ProtectSystem={system}\nProtectHome={home}\n" in installer.confinement(path)


COPY = "[Service]\nExecStartPost=cp -a /var/backups/ovn/. /home/ops/\n"
OWN = "etc/overlay-ovn-uplink-monitor.service.d"


@pytest.fixture
def drop_in(tmp_path, monkeypatch):
    """Return a function that writes a file below a private unit search path."""
    monkeypatch.setattr(drop_ins, "SEARCH_PATH", [tmp_path / "etc", tmp_path / "lib"])

    def write(name, text):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)

    return write


@pytest.mark.parametrize(
    ("files", "confined"),
    [
        ({}, True),
        ({f"{OWN}/a.conf": COPY}, False),
        ({"lib/overlay-ovn-.service.d/a.conf": COPY}, False),
        ({"etc/overlay-ovn-uplink-.service.d/a.conf": "[Service]\r\n  ExecCondition = \\\r\n# why\r\n  -true\r\n"}, False),
        ({"lib/service.d/a.conf": "[Service]\nExecStart=\nExecStart=wrapper"}, False),
        ({f"{OWN}/a.conf": f"{COPY}ExecStopPost=+true"}, False),
        (
            {f"{OWN}/a.conf": "[Service]\nNice=5\nExecPaths=/usr\n#ExecStop=true\nEnvironment=A=b \\\nExecStop=c\n[X-Old]\nExecStop=true"},
            True,
        ),
        ({f"{OWN}/a.conf": "[Service]\nExecStartPost=-+true"}, True),
        ({f"{OWN}/a.conf.off": COPY, "etc/overlay-ovn-uplink-monitor.timer.d/a.conf": COPY, "etc/ovn-.service.d/a.conf": COPY}, True),
        ({f"{OWN}/a.conf": "", "lib/overlay-.service.d/a.conf": COPY, "etc/service.d/a.conf": COPY}, True),
        ({f"{OWN}/a.conf": COPY, "lib/service.d/b.conf": "[Service]\nExecStartPost="}, True),
    ],
)
def test_only_a_command_in_a_drop_in_removes_the_sandbox(files, confined, drop_in, tmp_path):
    for name, text in files.items():
        drop_in(name, text)
    host = Host(True, 1)
    settings = installer.sandbox(host, tmp_path / "overlay-ovn-uplink-monitor.service", installer.confinement(""))
    assert ("ProtectSystem" in settings, "SystemCallFilter" in settings, not host.warnings) == (confined,) * 3
    assert "NoNewPrivileges=yes" in settings


@pytest.mark.parametrize(
    ("lines", "kept"),
    [
        ("SystemCallFilter=@mount", ["SystemCallFilter=@system-service"]),
        ("CapabilityBoundingSet=CAP_CHOWN\nReadWritePaths=/home/ops", ["CapabilityBoundingSet=CAP_DAC_OVERRIDE CAP_FOWNER"]),
        ("SystemCallFilter=~@reboot\nSystemCallFilter=@mount\nCapabilityBoundingSet=\nCapabilityBoundingSet=CAP_CHOWN", []),
    ],
)
def test_a_list_that_a_drop_in_extends_keeps_the_items_of_the_service(lines, kept, drop_in, tmp_path):
    drop_in("etc/job.service.d/a.conf", f"{COPY}{lines}")
    settings = installer.sandbox(Host(True, 1), tmp_path / "job.service", installer.confinement("/srv"))
    assert set(settings.splitlines()) == {installer.NO_SANDBOX, "NoNewPrivileges=yes", "SystemCallErrorNumber=EPERM", *kept}


def test_a_privileged_command_can_use_devices(drop_in, tmp_path):
    drop_in("etc/job.service.d/a.conf", "[Service]\nExecStartPre=+mount /dev/sdb1 /mnt")
    settings = installer.confinement("")
    kept = installer.sandbox(Host(True, 1), tmp_path / "job.service", settings)
    assert set(settings.split()) - set(kept.split()) == {"PrivateDevices=yes"}


def test_every_sandboxed_service_warns_once_about_a_drop_in(drop_in, tmp_path, monkeypatch):
    for owner, name in ((installer, "UNITS"), (installer, "PROGRAMS"), (units, "RUN")):
        monkeypatch.setattr(owner, name, tmp_path)
    for name in ("socket", "service", "program"):
        monkeypatch.setattr(Docker, name, tmp_path / getattr(Docker, name).name)
    monkeypatch.setattr(Docker, "info", {"DockerRootDir": "/var/lib/docker"})
    monkeypatch.setattr(Docker, "_own_networks", [])
    mock_run(monkeypatch, units, "ActiveState=active\nUnitFileState=enabled")

    def install():
        """Return the number of sandboxes and of warnings."""
        host = Host(False, 1)
        timer.Timer("job", "", host).install(monitor.serve, {"folder": "/srv"}, [], [])
        Docker(host).install_driver()
        result = task.run_uplink_failover(params(task.ARGUMENTS, {"central": True}), False)
        sandboxes = sum("SystemCallFilter" in each.read_text() for each in tmp_path.glob("*.service"))
        return sandboxes, len([*host.result().get("warnings", ()), *result["warnings"]])

    monkeypatch.setattr(task, "_findings", lambda _host, _unit: [])
    assert install() == (3, 0)
    drop_in("etc/overlay-ovn-.service.d/a.conf", COPY)
    assert [install(), install()] == [(0, 3), (0, 0)]
    drop_in("etc/overlay-ovn-.service.d/a.conf", "[Service]\nNice=5")
    assert install() == (3, 0)
