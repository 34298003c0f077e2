# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Apply one step to the site, and check the playbooks against the packets."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from functools import cached_property
from typing import Any

import controller
import traffic
from faults import FAULTS, POWER_OFF, POWER_ON, Fault
from generator import edited, prepared
from lab import LAB, comes_true, host, restart
from outages import HARMLESS, OUTAGES, ROUTINE, SERVE, SIDE_EFFECTS, USE_ROUTER, Outage
from site_model import Model

from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import FORMAT

BASELINE = os.environ.get("LIFECYCLE_BASELINE", "")
COMMAND = re.compile(r"[Rr]un '(.+?)' on (host\d)")
PLAYBOOK = re.compile(r"(?:overlay\.ovn\.|the )(site|instances)\b(?: playbook with (--tags \w+|-e \w+=\w+))?")
Findings = list[dict[str, Any]]


class Lifecycle:
    """The running site. The methods edit, interrupt, reboot, restore, fault and outages are the kinds of steps."""

    def __init__(self) -> None:
        self.model = controller.load() or Model()
        self.counts: Counter[str] = Counter()
        if not controller.load():
            controller.save(self.model)
            controller.run("site", checkout=BASELINE)
        traffic.require_working(self.model)

    def update(self) -> None:
        """Take over a site that an earlier release deployed."""
        with traffic.undisturbed(self.model, self.model):
            if _has_current_format():
                planned, done = _plan_and_apply()
            else:
                _require_format_question()
                planned, done = _plan_and_apply("-e", f"ovn_accept_format={FORMAT[1]}")
        print(*done["lines"], sep="\n")
        _require_converged()
        assert _changes(planned) == _changes(done), f"The dry run planned\n{planned}\nbut the run did\n{done}"

    def restore(self) -> None:
        """Back up the databases, change which port is open, and restore the backup."""
        original = self.model
        controller.run("backup")
        self._apply(replace(original, port_8080_open=not original.port_8080_open, third_network=not original.third_network))
        with traffic.undisturbed(self.model, original):
            self.model = original
            controller.save(original)
            controller.run("central_restore", "-e", "ovn_restore_backup=last ovn_central_confirm=true")
        self.require_healthy()
        _require_converged()

    def edit(self, assignment: str) -> None:
        self._apply(edited(self.model, assignment))

    def interrupt(self, assignment: str, tasks: str) -> None:
        self._apply(edited(self.model, assignment), int(tasks))

    def reboot(self, name: str) -> None:
        """Only the NICs, which are not persistent, may need a playbook after a reboot."""
        restart(name)
        if lost := [guest for guest in self.model.guests.values() if guest.host == name]:
            output, findings = controller.status()
            down = [each["remedy"] for each in findings if each["id"] == "nic-down"]
            assert output.rc == 2 and len(down) == len(lost), output.text[-5000:]
            _follow(down)
        self.require_healthy()
        _require_converged()

    def fault(self, name: str) -> None:
        self._apply(prepared(self.model, name))
        self.diagnose_and_repair(FAULTS[name])
        if name == "uplink-interface-down":  # the other faults need the usual gateway
            controller.run("return_to_service", "-e", f"ovn_hosts={FAULTS[name].hosts[0]}")
        self.require_healthy()

    def outages(self, *groups: str) -> None:
        """Add a managed bridge, run some or all groups of outages and the healthy cases, and delete the bridge again."""
        self._apply(replace(self.model, host3="chassis", standby_gateway=True))
        self._add_bridge()
        for name in groups or OUTAGES:
            _diagnose_together(OUTAGES[name], SIDE_EFFECTS.get(name, []))
        self.require_healthy()
        _require_no_false_errors()
        self._require_quiet_routine()
        self._delete_bridge()
        self.require_healthy()

    def _require_quiet_routine(self) -> None:
        """The next run of site deletes the virtual machine again."""
        controller.save(replace(self.model, machine=True))
        controller.run("site")
        with _harmless(ROUTINE):
            controller.run("drift")
        with _harmless([("host3", "systemctl stop instance@a3", "systemctl start instance@a3", {"nic-down"})]):
            controller.run("drift")

    def _add_bridge(self) -> None:
        _execute(self.model.gateways, USE_ROUTER)
        self._set_bridge(True)
        _execute(("host3",), SERVE)

    def _delete_bridge(self) -> None:
        _execute(("host3",), "systemctl stop app")
        self._set_bridge(False)

    def _set_bridge(self, exists: bool) -> None:
        self.model = replace(self.model, managed_bridge=exists)
        controller.save(self.model)
        controller.run("site")

    @cached_property
    def baseline_noise(self) -> Findings:
        """What the earlier release reports on the healthy site, such as rows that it does not know."""
        return controller.status(BASELINE)[1] if BASELINE else []

    def diagnose_and_repair(self, fault: Fault) -> None:
        noise = self.baseline_noise
        other, its_damage, its_repair = fault.elsewhere
        _execute((other,), its_damage)
        _execute(fault.hosts, fault.damage)
        try:
            time.sleep(fault.delay)
            lost = traffic.wrong_flows(self.model, fault.hosts if fault.damage == POWER_OFF else ())
            output, findings = controller.status()
            self.counts.update(
                {"injected": 1, "lost traffic": bool(lost), "detected": output.rc != 0, "named first": _names(fault, findings)}
            )
            if BASELINE:
                its_findings = [each for each in controller.status(BASELINE)[1] if each not in noise]
                self.counts.update(
                    {"detected by the baseline": bool(its_findings), "named first by the baseline": _names(fault, its_findings)}
                )
        finally:
            _execute(fault.hosts, fault.manual)
            _execute((other,), its_repair)
        causes = [each for each in findings if not each["caused_by"]]
        _follow([each["remedy"] for each in causes])
        details = f"Lost traffic: {lost}\n{output.text[-5000:]}"
        assert output.rc == 2 and _names(fault, findings), f"status did not name {fault.finding} first. {details}"
        assert len(causes) <= len(fault.hosts) and all(_names(fault, [each]) for each in causes), f"status reported other causes. {details}"

    def require_healthy(self) -> None:
        """BGP and RAFT can take longer to reconnect than the traffic takes to return."""
        traffic.require_working(self.model)
        results = []

        def is_clean() -> bool:
            output, findings = controller.status()
            results.append(output.text[-5000:])
            return output.rc == 0 and not findings

        assert is_clean() or comes_true(is_clean, 60), results[-1]

    def _apply(self, model: Model, interrupt_after: int = 0) -> None:
        if model == self.model:
            return
        joining = set(model.chassis) - set(self.model.chassis)
        with traffic.undisturbed(self.model, model):
            for name in set(self.model.chassis) - set(model.chassis):
                controller.run("decommission", "-e", f"ovn_hosts={name} ovn_decommission_confirm=true")
            self.model = model
            controller.save(model)
            if interrupt_after:
                controller.interrupt_site(interrupt_after)
            planned, done = _plan_and_apply()
        _require_converged()
        self.require_healthy()
        assert done["changed"] or interrupt_after
        compared = _outline if joining else _changes
        assert compared(planned) == compared(done), f"The dry run planned\n{planned}\nbut the run did\n{done}"


def _diagnose_together(outages: list[Outage], side_effects: list[str]) -> None:
    """Each outage must be reported as a cause of its own."""

    def require_clients(work: bool) -> None:
        for name, command in (each.client for each in outages):
            assert comes_true(lambda name=name, command=command: (host(name).run(command).rc == 0) == work, 60), (command, work)

    require_clients(True)
    with ExitStack() as stack:
        for each in outages:
            _execute((each.host,), each.damage)
            stack.callback(_execute, (each.host,), each.manual)
        require_clients(False)
        output, findings = controller.status()
    causes = [each for each in findings if not each["caused_by"] and each["severity"] != "warning"]
    print(*(f"  {each['id']}: {each['message']}" for each in causes), sep="\n")
    _follow([each["remedy"] for each in causes])
    assert (output.rc, [each["id"] for each in causes]) == (2, [*(each.finding for each in outages), *side_effects]), findings
    require_clients(True)


@contextmanager
def _harmless(events: list[tuple[str, str, str, set[str]]]) -> Iterator[None]:
    """Require only the expected warnings after each event, and reverse all of them at the end."""
    with ExitStack() as stack:
        for name, change, reversal, warnings in events:
            _execute((name,), change)
            stack.callback(_execute, (name,), reversal)
            output, findings = controller.status()
            assert (output.rc, {each["id"] for each in findings}) == (0, warnings), output.text[-5000:]
        yield


def _require_no_false_errors() -> None:
    with _harmless(HARMLESS):
        controller.run("drift")
    controller.run("evacuate", "-e", "ovn_hosts=host2")
    controller.run("status")
    controller.run("return_to_service", "-e", "ovn_hosts=host2")
    with ThreadPoolExecutor() as pool:
        list(pool.map(controller.run, ["status"] * 2))


def _has_current_format() -> bool:
    key, version = FORMAT
    return bool(
        host("host1").check_output(f"ovn-nbctl --no-leader-only --bare --columns=name find Logical_Switch external_ids:{key}={version}")
    )


def _require_format_question() -> None:
    refused = controller.run("site", may_fail=True)
    print(*(line for line in refused.text.splitlines() if line.lstrip(' "').startswith("- ")), sep="\n")
    assert refused.rc == 2 and "ovn_accept_format" in refused.text and "changed: [" not in refused.text, refused.text[-5000:]


def _plan_and_apply(*confirmation: str) -> tuple[dict[str, Any], dict[str, Any]]:
    # With --diff, the summary also names the generated files and interfaces.
    planned = controller.run("site", "--check", "--diff").plan
    return planned, controller.run("site", "--diff", "-e", f"ovn_plan_id={planned['id']}", *confirmation).plan


def _changes(plan: dict[str, Any]) -> dict[str, Any]:
    """Return the counts, and the lines that name the changes of networks, gateways and hosts. Hosts finish a step in any order."""
    return {
        **{key: plan[key] for key in ("changed", "add", "change", "destroy")},
        "lines": sorted(line for line in plan["lines"] if re.match(r"Networks|Gateways|host\d", line)),
    }


def _outline(plan: dict[str, Any]) -> dict[str, Any]:
    """Like _changes for a plan with a new chassis, for which a dry run names the TLS configuration and the NIC instead of their rows."""
    lines = _changes(plan)["lines"]
    rows = [line for line in lines if re.match(r"host3: (\d+ to add|configure TLS|attach NIC)", line)]
    subjects = ("ovn-remote", "add SSL|configure TLS", "link eth0 in a3|attach NIC")
    return {
        "lines": [line for line in lines if line not in rows],
        "destroy": plan["destroy"],
        "subjects": [each for each in subjects if re.search(each, " ".join(rows))],
    }


def _require_converged() -> None:
    output = controller.run("site")
    assert not output.plan["changed"] and not re.search(r"changed=[1-9]", output.text), output.text[-3000:]


def _names(fault: Fault, findings: Findings) -> bool:
    return bool(findings) and findings[0]["id"] == fault.finding and findings[0]["host"] in (("",) if fault.site_wide else fault.hosts)


def _execute(hosts: tuple[str, ...], command: str) -> None:
    for name in hosts:
        if command == POWER_OFF:
            subprocess.run(["podman", "kill", f"{LAB}-{name}"], check=True, capture_output=True)
        elif command == POWER_ON:
            restart(name)
        elif command:
            host(name).check_output("timeout 400 sh -ec %s", command)


def _follow(remedies: list[str]) -> None:
    """Run the commands in the remedies, and then the playbooks that they name."""
    text = " ".join(remedies)
    for command, name in dict.fromkeys(COMMAND.findall(text)):
        _execute((name,), command)
    for playbook, options in dict.fromkeys(PLAYBOOK.findall(text)):
        controller.run(playbook, *shlex.split(options))
