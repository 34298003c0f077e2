# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run one step of a lab playbook on the controller. The module of the same name has the documentation."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.vars import load_extra_vars
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.run import failure
from ansible_collections.overlay.ovn.plugins.plugin_utils.lab.steps import Lab
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables, plain


class ActionModule(ActionBase):
    """Uses no connection, because in a lab even the tasks for localhost run in a container."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        options = plain(self._task.args)
        lab = Lab(Site(Variables(task_vars or {}, self._templar)), options, load_extra_vars(self._loader))
        try:
            result = getattr(lab, options["step"])()
        except OvnError as exc:
            return {**failure(exc), "failed": True}
        except UndefinedError as exc:
            return {"msg": str(exc), "failed": True}
        return {"changed": False, **result, **({"_ansible_verbose_always": True} if "msg" in result else {})}
