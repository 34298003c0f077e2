# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The upgrade_step module: perform one step of an upgrade on a host. Every step is idempotent and can be repeated after an interruption."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

from ..cluster.backup import _compact
from ..cluster.exchange import locked
from ..cluster.places import DATABASES, Places, places
from ..cluster.status import ask_status
from ..errors import OvnError, first_few
from ..ovsdb import operations as op
from ..ovsdb.transport import TIMEOUTS, RpcError
from ..prerequisites import pinning
from ..system import flow_restore
from ..system.files import create_directory, write_file
from . import holds, mac_aging, packages
from .claims import Claim, ClaimFile
from .daemons import (
    CONTROLLER,
    NORTHD,
    OVS_RUN,
    SWITCH,
    chassis_settings,
    daemon_problems,
    daemons,
    disable_tap_checksum_offload,
    outdated_services,
    vsctl,
    write_chassis_settings,
)
from .databases import (
    conversion_problems,
    convert,
    database_problems,
    delete_permissions,
    needs_conversion,
    pinned_chassis,
    record_pinned_chassis,
    request_tags,
    transact,
    unassigned_permissions,
    unrequested_tags,
    wait_for_propagation,
)
from .system import HOST_ARGUMENTS, SYSTEMD, Progress, wait_until_healthy
from .tunnels import convert_tunnels

STEPS = [
    "resume",
    "start",
    "install",
    "controllers",
    "databases",
    "schemas",
    "northd",
    "settings",
    "begin_maintenance",
    "switch",
    "end_maintenance",
    "verify",
    "finish",
    "remove",
    "record_pinning",
    "pause_aging",
    "resume_aging",
    "claim",
    "release",
]
ARGUMENTS = {
    **HOST_ARGUMENTS,
    "step": {"type": "str", "choices": STEPS, "required": True},
    "name": {"type": "str"},
    "run_id": {"type": "str"},
    "ended_run_id": {"type": "str", "default": ""},
    "previous_packages": {"type": "dict", "default": {}},
    "packages": {"type": "dict", "default": {}},
    "settings": {"type": "dict", "default": {}},
    "evacuate": {"type": "bool", "default": False},
    "user_tasks": {"type": "bool", "default": False},
    "verify_chassis": {"type": "list", "elements": "str"},
    "pinned_chassis": {"type": "list", "elements": "str", "default": []},
    "northd_version": {"type": "str", "default": ""},
    "ovs_service": {"type": "str", "default": "openvswitch-switch"},
    "controller_service": {"type": "str", "default": "ovn-controller"},
}
RULES = {"required_if": [("step", "start", ("name",)), ("step", "claim", ("run_id",)), ("step", "release", ("run_id",))]}
SWITCH_DATABASE = Path("/etc/openvswitch/conf.db")
SWITCH_SCHEMA = Path("/usr/share/openvswitch/vswitch.ovsschema")
STOPPED = "The upgrade stopped here. Fix the cause and run the playbook again, or roll back with -e ovn_upgrade_rollback=true."
UNITS, DROP_IN = Path("/run/systemd/system"), "overlay-ovn-upgrade.conf"
# The packaged unit stops ovn-controller without --restart, which deletes the chassis, its port bindings and its tunnels.
KEEP_CHASSIS = "[Service]\nExecStop=\nExecStop=/usr/share/ovn/scripts/ovn-ctl --restart stop_controller --no-monitor\n"


def run_upgrade_step(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the upgrade_step module and return its result."""
    # The module of an interrupted playbook may still be running.
    with locked(Path(params["progress_file"]).parent, STOPPED):
        host = Host(params, check_mode)
        if host.run_id and params["step"] not in ("claim", "release"):
            host.claims.require(host.run_id)
        try:
            getattr(host, params["step"])()
        except (OvnError, RpcError) as exc:
            raise OvnError(getattr(exc, "reason", str(exc)), STOPPED) from exc
    return {
        "changed": bool(host.actions),
        "actions": host.actions,
        "maintenance": host.progress.maintenance == "started",
        "diff": [{"prepared": f"{action}\n"} for action in host.actions],
    }


class Host:
    """The host that is being upgraded. Each public method is one of the STEPS."""

    def __init__(self, params: dict[str, Any], check_mode: bool) -> None:
        self.params, self.check_mode = params, check_mode
        self.progress = Progress.load(params["progress_file"])
        self.run_id, self.claims = params["run_id"], ClaimFile(params["progress_file"])
        self.daemons = daemons(params)
        self.servers = [places(params, name) for name in DATABASES if params["central"]]
        self.actions: list[str] = []

    def _record(self, action: str = "", **values: Any) -> None:
        """Store new progress values, and report the action if they differ from the stored ones."""
        before, self.progress = self.progress, replace(self.progress, **values)
        if before != self.progress:
            self.actions += [action] if action else []
            if not self.check_mode:
                self.progress.save(self.params["progress_file"])

    def _do(self, action: str, work: Callable[[], object], step: str = "") -> None:
        """Perform an action. If it is interrupted, the next run repeats C(step) before it checks the health of the site."""
        self.actions.append(action)
        if self.check_mode:
            return
        if step:
            self._record(step=step)
        work()
        if step:
            self._record(step="")

    def _wait(self, problems: Callable[[], list[str]]) -> None:
        if not self.check_mode:
            wait_until_healthy(problems, self.params["timeout"])

    def _restart(self, unit: str, daemon: str) -> None:
        SYSTEMD.restart(unit)
        self._wait(partial(daemon_problems, self.daemons[daemon]))

    def _keep_chassis_on_stop(self, keep: bool) -> None:
        """Create or delete a systemd drop-in for ovn-controller, which lasts until the next boot at most."""
        unit = self.params["controller_service"].removesuffix(".service")
        file = UNITS / f"{unit}.service.d" / DROP_IN
        if self.check_mode or not self.params["chassis"] or not (keep or file.exists()):
            return
        if keep:
            create_directory(file.parent)
            write_file(file, KEEP_CHASSIS, 0o644)
        else:
            file.unlink()
        SYSTEMD.daemon_reload()

    def _record_maintenance(self, in_maintenance: bool) -> None:
        if self.run_id and not self.check_mode:
            self.claims.save(Claim(self.run_id, in_maintenance))

    def claim(self) -> None:
        """Make the steps of earlier runs fail on this host."""
        if not self.check_mode:
            self.claims.take(self.run_id, self.params["ended_run_id"])

    def release(self) -> None:
        """Record that the run has given up the maintenance, so that any other run may continue it."""
        if self.claims.load().maintained_by == self.run_id:
            self._record_maintenance(False)

    def resume(self) -> None:
        """Complete an interrupted step, which may have left a daemon stopped or a package half installed."""
        if self.progress.step:
            try:
                getattr(self, self.progress.step)()
                self._record(step="")
            except OvnError:
                # A step that cannot succeed is the usual reason for a rollback. An installation stays recorded as unfinished, and the
                # install phase completes it with the versions that the package sources offer now.
                if not self.params["rollback"] and self.progress.step != "install":
                    raise

    def start(self) -> None:
        """Record the start of an upgrade or rollback, and the package versions that a rollback returns to."""
        if self.progress.name != self.params["name"]:
            keep = (
                self.params["rollback"]
                or not self.params["previous_packages"]
                or (self.progress.active and self.progress.previous_packages)
            )
            self._record(
                "Record the start of the upgrade",
                name=self.params["name"],
                rollback=self.params["rollback"],
                active=True,
                previous_packages=self.progress.previous_packages if keep else self.params["previous_packages"],
                maintenance="started" if self.progress.maintenance == "started" else "pending",
            )

    def record_pinning(self) -> None:
        """Store in the northbound database which chassis may ignore changes because of version pinning."""
        wanted = sorted(self.params["pinned_chassis"])
        if not wanted:
            self.resume_aging()
        if self.servers and pinned_chassis(self.servers[0]) != wanted:
            self._do("Record the pinned chassis", partial(record_pinned_chassis, self.servers[0], wanted))

    def pause_aging(self) -> None:
        """Keep the MAC addresses that the routers have learned."""
        if self.servers and (routers := mac_aging.aging_routers(self.servers[0])):
            self._do("Pause the aging of MAC bindings", partial(mac_aging.pause_aging, self.servers[0], routers))

    def resume_aging(self) -> None:
        """Let learned MAC addresses expire again."""
        if self.servers and mac_aging.paused_routers(self.servers[0]):
            self._do("Resume the aging of MAC bindings", partial(mac_aging.resume_aging, *self.servers))

    def _probe_pinned_chassis(self) -> None:
        """Increment nb_cfg, so that even a dry run can tell which chassis have stopped applying changes."""
        with suppress(OvnError, RpcError, *TIMEOUTS):  # the health checks report a database that is down
            if self.servers and not self.check_mode and pinned_chassis(self.servers[0]):
                transact(self.servers[0], pinning.INCREMENT)

    def install(self) -> None:
        """Download the packages, override the chassis settings, then install the packages. The running daemons are not touched."""
        resuming = self.params["step"] == "resume"
        wanted = self.progress.target_packages if resuming else self.params["packages"]
        needed = self.progress.step == "install" or (wanted and not wanted.items() <= packages.installed().items())
        # A resumed installation uses the downloaded files, because a half-unpacked set of packages may lack working tools.
        if needed and not resuming and not self.check_mode:
            packages.download(wanted, self.params["timeout"])
        if self.params["settings"]:
            current = chassis_settings()
            if settings := {key: value for key, value in self.params["settings"].items() if current.get(key) != value}:
                self._record(settings={**{key: current.get(key) for key in settings}, **self.progress.settings})
                self._do(f"Set {', '.join(settings)}", partial(write_chassis_settings, settings))
        if needed:
            # The collection's holds have their own record, so that an unfinished upgrade does not restore released ones.
            self._record(target_packages=wanted, holds=sorted({*self.progress.holds, *packages.held(wanted)} - holds.recorded()))
            self._do(f"Install {', '.join(map(' '.join, wanted.items()))}", self._install_packages, "install")

    def _install_packages(self) -> None:
        """Install the recorded versions and restore their holds. After a failure, the holds stay recorded for the next run."""
        held = sorted({*self.progress.holds, *holds.recorded().intersection(self.progress.target_packages)})
        try:
            packages.install(self.progress.target_packages, self.params["timeout"])
        except OvnError:
            with suppress(OvnError):
                packages.hold(held)
            raise
        packages.hold(held)
        self._record(holds=[])

    def controllers(self) -> None:
        """Restart ovn-controller, keeping its flows, its tunnels and its chassis record."""

        def restart() -> None:
            self._keep_chassis_on_stop(True)
            SYSTEMD.stop(self.params["controller_service"])
            try:
                # Most releases would never clear the flag of their predecessor. One that uses it sets it again.
                if flow_restore.MANAGED_RESTORE in chassis_settings():
                    vsctl(*flow_restore.CLEAR)
                convert_tunnels()
            finally:
                self._restart(self.params["controller_service"], CONTROLLER)
            self._keep_chassis_on_stop(False)

        if not self.params["chassis"]:
            return
        if daemon_problems(*(self.daemons[name] for name in SWITCH)):
            self.switch()
        if self.daemons[CONTROLLER].needs_restart():
            self._do("Restart ovn-controller", restart, "controllers")

    def databases(self) -> None:
        """Restart the database servers. A running RAFT member is stopped only while all other members are connected."""
        for server in self.servers:
            daemon = self.daemons[server.control.stem]
            if daemon.needs_restart():
                if daemon.version():
                    self._wait(partial(database_problems, server))
                    if self.progress.rollback:
                        self._compact(server)
                unit = f"ovn-ovsdb-server-{DATABASES[server.database]}"
                self._do(f"Restart the {server.database} server", partial(self._restart, unit, daemon.name), "databases")
            self._wait(partial(_replication_problems, server))

    def _compact(self, server: Places) -> None:
        """Discard the transaction log, because Open vSwitch 3.1 cannot read a schema conversion that a later release has logged."""
        self._do(f"Compact {server.database}", partial(_compact, server, ""))
        self._wait(partial(database_problems, server))

    def schemas(self) -> None:
        """Convert the databases to the installed schemas."""
        for server in self.servers:
            self._wait(partial(database_problems, server))
            if needs_conversion(server):
                self._do(f"Convert {server.database}", partial(convert, server))

    def northd(self) -> None:
        """Restart ovn-northd."""
        if self.params["central"] and self.daemons[NORTHD].needs_restart():
            if not self.progress.rollback and (tags := unrequested_tags(self.servers[0])):
                self._do(f"Copy tag to tag_request on {first_few(sorted(tags))}", partial(request_tags, self.servers[0], tags))
            # A client that was connected during the conversion may still monitor only the columns of the previous schema.
            self._do("Reconnect the southbound clients", partial(self.servers[1].ask, "ovsdb-server/reconnect"))
            self._do("Restart ovn-northd", partial(self._restart, NORTHD, NORTHD), "northd")
            self._probe_pinned_chassis()

    def settings(self) -> None:
        """Restore the chassis settings that the install step has overridden."""
        if self.progress.settings:
            self._do(f"Restore {', '.join(self.progress.settings)}", partial(write_chassis_settings, self.progress.settings))
            self._record(settings={})

    def _switch_needs_restart(self) -> bool:
        return self.params["chassis"] and (self.progress.step == "switch" or any(self.daemons[name].needs_restart() for name in SWITCH))

    def _require_convertible_switch_database(self) -> None:
        """Try the conversion of the Open vSwitch database, because ovs-ctl starts with an empty one if the conversion fails."""
        if self.params["chassis"] and self.daemons["ovsdb-server"].version():
            database = Places("Open_vSwitch", SWITCH_DATABASE, Path(), OVS_RUN / "db.sock", SWITCH_SCHEMA, self.params["timeout"])
            if self.progress.rollback:
                self._trim_prefixes(database)
            if needs_conversion(database) and (problems := conversion_problems(database)):
                raise OvnError(f"Cannot restart Open vSwitch, because {problems[0]}.")

    def _trim_prefixes(self, database: Places) -> None:
        """Shorten the lookup hints that a newer ovn-controller has left behind. Open vSwitch before 3.5 allows three instead of four."""
        limit = json.loads(database.schema.read_bytes())["tables"]["Flow_Table"]["columns"]["prefixes"]["type"]["max"]
        for row in transact(database, op.select("Flow_Table", [], ["_uuid", "prefixes"])):
            if isinstance(row["prefixes"], list) and (excess := row["prefixes"][1][limit:]):
                # The older ovs-vsctl cannot parse this value.
                change = op.mutate("Flow_Table", [op.by_uuid(row["_uuid"][1])], [["prefixes", "delete", ["set", excess]]])
                self._do("Shorten the flow table prefixes", partial(transact, database, change))

    def begin_maintenance(self) -> None:
        """Record that the host is about to be evacuated, unless it needs no maintenance. A reboot then keeps its chassis record."""
        tasks = self.params["user_tasks"] and self.progress.maintenance != "done"
        if tasks or self._switch_needs_restart() or outdated_services(self.params):
            self._require_convertible_switch_database()
            self._record("Record the start of the maintenance", maintenance="started", evacuated=self.params["evacuate"])
            self._keep_chassis_on_stop(True)
        self._record_maintenance(self.progress.maintenance == "started")

    def switch(self) -> None:
        """Restart Open vSwitch, the IPsec monitor and the BGP daemon."""
        if self._switch_needs_restart():
            self._require_convertible_switch_database()
            self._do("Restart Open vSwitch", self._restart_switch, "switch")
        for unit in outdated_services(self.params):
            self._do(f"Restart {unit}", partial(SYSTEMD.restart, unit))
        if self.params["step"] == "switch":
            # The user's tasks may have rebooted the host.
            self._wait(partial(daemon_problems, *self.daemons.values()))
            for server in self.servers:
                self._wait(partial(_replication_problems, server))

    def _restart_switch(self) -> None:
        unit, both = self.params["ovs_service"], [self.daemons[name] for name in SWITCH]
        if daemon_problems(*both):
            SYSTEMD.restart(unit)
        elif any(daemon.needs_restart() for daemon in both):
            if self.progress.rollback:
                disable_tap_checksum_offload()
            # Unlike a restart, a reload restores the OpenFlow tables before the new daemon touches the datapath.
            SYSTEMD.reload(unit)
        self._wait(
            lambda: (
                daemon_problems(*both) or [f"{daemon.name} still runs the previous program" for daemon in both if daemon.needs_restart()]
            )
        )
        # A reload that was cut off leaves this key behind, and ovs-vswitchd then handles no packets.
        vsctl(*flow_restore.CLEAR)

    def end_maintenance(self) -> None:
        """Record that the host is back in service."""
        self._keep_chassis_on_stop(False)
        self._record("Record the end of the maintenance", maintenance="done", evacuated=False)
        self._record_maintenance(False)

    def verify(self) -> None:
        """Wait until the databases are healthy and a change reaches the given chassis."""
        for server in self.servers:
            self._wait(partial(database_problems, server, all_members=not self.params["rollback"]))
        self._probe_pinned_chassis()
        if self.servers and self.params["verify_chassis"] is not None and not self.check_mode:
            northbound, southbound = self.servers
            wait_for_propagation(northbound, southbound, [], self.params["northd_version"])
            if lost := unassigned_permissions(southbound):
                self._do(
                    f"Renew the RBAC permissions for {', '.join(sorted(lost.values()))}",
                    partial(delete_permissions, southbound, list(lost)),
                )
            wait_for_propagation(northbound, southbound, self.params["verify_chassis"], self.params["northd_version"])

    def finish(self) -> None:
        """Record that the upgrade is complete."""
        self._keep_chassis_on_stop(False)
        self._record("Record the end of the upgrade", active=False, step="")
        if not self.check_mode:
            self.claims.path.unlink(missing_ok=True)

    def remove(self) -> None:
        """Delete what upgrades have left on a host that leaves the site. A host that stays a central host keeps its rollback record."""
        for drop_in in UNITS.glob(f"*.service.d/{DROP_IN}"):
            self._do(f"Delete {drop_in}", drop_in.unlink)
            self._do("Reload systemd", SYSTEMD.daemon_reload)
        if not self.params["central"] and self.claims.path.exists():
            self._do(f"Delete {self.claims.path}", self.claims.path.unlink)
        if self.params["central"]:
            if self.progress.active:
                self._record(
                    "Discard the upgrade progress of the chassis",
                    settings={},
                    maintenance="pending",
                    evacuated=False,
                    step="" if self.progress.step in ("controllers", "switch") else self.progress.step,
                )
        elif (file := Path(self.params["progress_file"])).exists():
            if self.progress.step == "install":
                self._do(f"Restore {packages.POLICY}", partial(packages.restore_policy, packages.POLICY))
            if self.progress.holds:
                self._do("Restore the package holds", partial(packages.hold, self.progress.holds))
            self._do(f"Delete {file}", file.unlink)


def _replication_problems(server: Places) -> list[str]:
    """Return the reasons why a restarted server is not ready. A RAFT member has caught up when it can commit a write."""
    if problems := database_problems(server, all_members=False):
        return problems
    if ask_status(server)[1]:
        table, key = f"{DATABASES[server.database].upper()}_Global", "overlay_upgrade_probe"
        for mutation in (["external_ids", "insert", ["map", [[key, ""]]]], ["external_ids", "delete", ["set", [key]]]):
            transact(server, op.mutate(table, [], [mutation]))
    return []
