# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""From a module's parameters to its result: the same few steps for every module."""

from __future__ import annotations

import gc
import os
import platform
import sys
import traceback
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import wraps

from ansible.module_utils import basic
from ansible.module_utils.ansible_release import __version__ as CORE_VERSION
from ansible.module_utils.basic import AnsibleModule

from .errors import InvalidInput, OvnError, Unforeseen, shorten
from .input.normalize import normalize
from .report import limit, report
from .sendable import refuse_unsendable
from .system import interpreter

# The version in galaxy.yml.
VERSION = "3.0.0-dev"
# An environment variable with which an exception that was not foreseen goes on as it is: for tests.
RAISE = "OVN_TEST_RAISE"
BECOME = "This task requires root privileges: use --become (-b), become: true or ansible_become: true."
# A private argument, and the result key that it requests: the module's warnings for the summary, without those that Ansible adds.
OWN_WARNINGS = "_ovn_warnings"
OURS = "/module_utils/"
# How many faults a result lists; its message says how many there are.
MOST_FAULTS = 100
# How much of an exception's own words is reported: characters.
EXCERPT = 200


@dataclass(frozen=True)
class Task:
    """A module without its documentation: the options it takes, and what it does with them.

    C(work) gets the parameters and whether this is a check run, and returns the result; C(rules) are AnsibleModule's
    (required_if and the like).
    """

    argument_spec: dict
    work: Callable[[dict, bool], dict]
    rules: dict = field(default_factory=dict)


class Module(AnsibleModule):
    """A module whose log takes any text: syslog has no place for a NUL, and Ansible would fail of it before we can refuse it."""

    def _load_params(self) -> None:
        """Normalize the parameters before AnsibleModule validates them."""
        super()._load_params()
        self.params: dict
        self.params.pop("_ovn_sources", None)  # the argument of the module _launcher
        self.returns_warnings = self.params.pop(OWN_WARNINGS, False)
        try:
            self.params = normalize(self.argument_spec, self.params)
        except InvalidInput as exc:
            self.params = {}
            self.fail_json(**failure(exc))

    def _log_invocation(self) -> None:
        """Ansible logs the repr() of nested options, in which it would not recognize a secret that has a backslash or quotes."""
        self.no_log_values.update([repr(value)[1:-1] for value in self.no_log_values])
        super()._log_invocation()

    def log(self, msg: str, log_args: dict | None = None) -> None:
        super().log(msg.replace("\0", r"\0"), log_args)


def run_module(task: Task) -> None:
    """Run a task as a module and end it: with its result, or with one clear error."""
    _find_libraries()
    module = Module(task.argument_spec, supports_check_mode=True, **task.rules)
    try:
        result = perform(task, module.params, module.check_mode, module._diff)
    except OvnError as exc:
        module.fail_json(**failure(exc))
    if module.returns_warnings:
        result[OWN_WARNINGS] = result.get("warnings", [])
    for warning in result.pop("warnings", []):
        module.warn(warning)
    module.exit_json(**result)


def _find_libraries() -> None:
    """Make ovsdbapp and pyroute2 importable. If only the system Python has them, run the module with it and exit."""
    interpreter.use_private_libraries()
    archive = getattr(getattr(basic, "__loader__", None), "archive", None)
    if not archive:  # Mitogen runs the module from memory, so another Python cannot start it
        return
    if interpreter.needs_system_python() and (spec := sys.modules["__main__"].__spec__):
        name = f"{spec.parent}._launcher" if "_ovn_sources" in basic._load_params() else spec.name
        raise SystemExit(interpreter.run_with_system_python(archive, name, basic._ANSIBLE_ARGS))


def perform(task: Task, params: dict, check_mode: bool, diff_mode: bool = False) -> dict:
    """What a task does and says of it, and the last line of defence: whatever goes wrong is an OvnError, with what to report if none was foreseen."""
    try:
        refuse_unsendable(params)
        most = limit(params.get("report_rows"))
        return report(task.work({**params, "report_rows": most}, check_mode), params.get("report_rows"), diff_mode)
    except OvnError as exc:
        if isinstance(exc.__cause__, PermissionError) and os.geteuid() and "become" not in exc.reason:
            exc.reason += f" {BECOME}"
        raise
    except PermissionError as exc:
        remedy = BECOME if os.geteuid() else "The task runs as root, so check the SELinux or AppArmor policy and container capabilities."
        raise OvnError(f"Permission denied{f' for {exc.filename}' if exc.filename else ''} on {platform.node()}. {remedy}") from exc
    except Exception as exc:
        if os.environ.get(RAISE):
            raise
        raise Unforeseen(_report(exc)) from exc


def _report(exc: Exception) -> str:
    """What is to be known of an exception that is a fault of this collection."""
    frames = [frame for frame in traceback.extract_tb(exc.__traceback__) if OURS in frame.filename]
    where = f" in {frames[-1].filename.rpartition(OURS)[2]}:{frames[-1].lineno} ({frames[-1].name})" if frames else ""
    what = " ".join(f"{type(exc).__name__}: {exc}".split())
    return (
        f"Internal error in overlay.ovn: {what[:EXCERPT]}{where}. This is a bug in the collection. Please report it to the "
        "collection's maintainers, and include this message and the failing task. "
        f"Versions: overlay.ovn {VERSION}, ansible-core {CORE_VERSION}, Python {platform.python_version()}. "
        "The task may have made partial changes. Run it in check mode to see what remains."
    )


def failure(exc: OvnError) -> dict:
    """What a task says that failed."""
    faults = [{"path": shorten(fault.path), "message": shorten(str(fault.message))} for fault in getattr(exc, "faults", ())][:MOST_FAULTS]
    trace = "".join(traceback.format_exception(type(exc), exc, exc.__traceback__)) if isinstance(exc, Unforeseen) else ""
    return {"msg": str(exc), **({"faults": faults} if faults else {}), **({"exception": trace} if trace else {})}


def uncollected(work: Callable) -> Callable:
    """Do without Python's search for cycles: it would take a third of the time of a large task, and find none."""

    @wraps(work)
    def quietly(*args, **options):
        if not gc.isenabled():
            return work(*args, **options)
        gc.disable()
        try:
            return work(*args, **options)
        finally:
            gc.enable()

    return quietly
