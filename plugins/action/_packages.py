# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Install missing packages in one task. The module of the same name has the documentation."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from textwrap import shorten
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.vars.clean import namespace_facts

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.system import package_lock, pypi
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.package_manager import ENGLISH, run_unlocked
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.subtask import run_subtask, subtask
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import PlanError, Result, succeeded
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.distributions import PACKAGES
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import packages
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings import redhat
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.host import Host
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables, plain
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.recorder import Recorder

# Other tasks read from the facts whether these are installed.
ALWAYS_QUERIED = (*redhat.PATTERNS, "rdo-openvswitch", *pypi.PACKAGES, pypi.DAMAGED, "openssl", "nftables")
MAX_REASON = 300
INSTALLED: run_state.Key[list[str]] = run_state.Key("run/packages")


class ActionModule(ActionBase):
    """Runs the modules setup, package_facts, apt or package, and _pypi_libraries, each only if it is needed."""

    _VALID_ARGS = frozenset({"names", "install", "start", "warning", "fail_if_busy"})

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> Result:
        super().run(tmp, task_vars)
        recorder = Recorder(self._task, task_vars)
        result = recorder.run(lambda: self._result(dict(task_vars or {})))
        recorder.builtin_finished(result, result.get("change", ""))
        return result

    def _result(self, task_vars: dict[str, Any]) -> Result:
        facts: dict[str, Any] = {}

        def module(name: str, /, **arguments: Any) -> Result:
            task = subtask(self, name, arguments)
            # This task records all changes and errors itself.
            task.changed_when, task.ignore_errors, task.ignore_unreachable = [False], True, True
            result = succeeded(run_subtask(self, task, task_vars))
            facts.update(result.get("ansible_facts", {}))
            task_vars["ansible_facts"] = {**task_vars.get("ansible_facts", {}), **namespace_facts(facts)["ansible_facts"]}
            return result

        try:
            return {**self._ensure(module, lambda: Site(Variables(task_vars, self._templar)).host), "ansible_facts": facts}
        except PlanError as exc:
            must_fail = self._task.args.get("fail_if_busy") and package_lock.is_busy(exc)
            if not must_fail and (warning := self._task.args.get("warning")):
                reason = shorten(str(exc), MAX_REASON, placeholder=" ...")
                journal.warn(f"{warning} The installation on {task_vars['inventory_hostname']} failed: {reason}")
                return {"changed": False, "ansible_facts": facts}
            return exc.result
        except OvnError as exc:
            return {"failed": True, "msg": str(exc)}

    def _ensure(self, module: Callable[..., Result], settings: Callable[[], Host]) -> Result:
        """`settings` returns the settings of the host, according to the facts gathered so far."""
        host, names, install = settings(), plain(self._task.args.get("names", [])), self._task.args.get("install", True)
        central, chassis = host.central_packages, host.chassis_packages
        for_central, for_chassis = (bool(own) and names[: len(own)] == own for own in (central, chassis))
        if "os_family" not in host.facts:
            module("ansible.builtin.setup", gather_subset=["!all", "min"])
            host = settings()
        # A chassis needs both libraries until its own packages are installed.
        unwanted = set(host.unwanted_packages if for_chassis or for_central and not host.is_chassis else ())
        # Unlike the fact, the saved list cannot come from the fact cache.
        key = INSTALLED.of(host.name)
        saved = set(run_state.load(key, []))
        if not host.manages_packages or install and set(names) <= saved and not unwanted & saved and PACKAGES in host.facts:
            return {"changed": False}
        if install and (for_central or for_chassis):
            defaults = {**subtask(self, "ansible.builtin.dnf", {}).args, **subtask(self, "ansible.builtin.package", {}).args}
            packages.read_releases(host, lambda wanted: module("overlay.ovn.survey", checks=wanted), plain(defaults.get("enablerepo", [])))
            host = settings()
        module("overlay.ovn.package_facts", names=[*ALWAYS_QUERIED, *host.central_packages, *host.chassis_packages, *names])
        # The default packages depend on these facts, which the task did not have when its arguments were evaluated.
        host = settings()
        if for_central or for_chassis:
            names = [*host.central_packages, *names[len(central) :]] if for_central else [*host.chassis_packages, *names[len(chassis) :]]
        run_state.save(key, host.installed)
        return self._apply(module, host, names, sorted(unwanted.intersection(host.installed))) if install else {"changed": False}

    def _apply(self, module: Callable[..., Result], host: Host, names: list[str], obsolete: list[str]) -> Result:
        """Install the distribution's packages, and then install or delete the libraries from PyPI."""
        missing = [name for name in names if name not in host.installed]
        result: Result = {"changed": False}
        if set(missing) - set(pypi.PACKAGES):
            result = self._install(module, host, [name for name in names if name not in pypi.PACKAGES])
        if obsolete or set(missing) & set(pypi.PACKAGES):
            result["changed"] |= module("overlay.ovn._pypi_libraries", state="absent" if obsolete else "present")["changed"]
        changes = [f"{verb} {', '.join(some)}" for verb, some in (("install", missing), ("remove", obsolete)) if some]
        return {**result, "change": "; ".join(changes)} if changes else result

    def _install(self, module: Callable[..., Result], host: Host, names: list[str]) -> Result:
        if host.family not in host.supported_families:
            raise PlanError(
                f"No package list is defined for the distribution {host.family}. Set ovn_distribution to the closest of "
                f"{', '.join(host.supported_families)}, or install the packages yourself and set ovn_manage_packages: false. "
                "Nothing was changed on this host."
            )
        if self._task.check_mode:
            return {"changed": True}
        try:
            return self._run_package_manager(module, host, names)
        except PlanError as exc:
            if package_lock.is_busy(exc):
                exc.result["msg"] = f"{exc.result['msg']}\nThe package manager stayed busy. Run the playbook again when it has finished."
                raise
            # Outside the site playbook, no survey has checked the repositories.
            with suppress(PlanError):
                report = module("overlay.ovn.survey", checks=packages.installable(host, names))["checks"][0]
                exc.result["msg"] = f"{exc.result['msg']}\n{packages.problem(host, report['result'])}".strip()
            raise

    def _run_package_manager(self, module: Callable[..., Result], host: Host, names: list[str]) -> Result:
        self._task.environment = [*(self._task.environment or ()), ENGLISH]
        if host.distribution.package_manager != "apt":
            return run_unlocked(partial(module, "ansible.builtin.package"), host.name, {"name": names, "state": "present"})
        self._task.environment = [*self._task.environment, {"NEEDRESTART_SUSPEND": "1"}]
        policy = {} if self._task.args.get("start", True) else {"policy_rc_d": 101}
        apt = subtask(
            self, "ansible.builtin.apt", {"name": names, "state": "present", "install_recommends": False, "update_cache": True, **policy}
        )
        return run_unlocked(partial(module, "ansible.builtin.apt"), host.name, apt.args)
