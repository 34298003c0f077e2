# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the AWX objects of a site from the variables of the awx playbook and from what AWX already has. No I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput

from ..contract.step import Context, Result, StepResult
from ..inventory.removed_variables import removed_faults
from ..settings.variables import Variables
from ..summary import journal

DEFAULT_NAME = "OVN"
# Earlier releases used this URL by default, although the project does not own it.
PLACEHOLDER_URL = "https://github.com/overlay-ovn/overlay.ovn"
# AWX passes the variables of an inventory source to ansible-inventory as its environment.
STRICT_PARSING = {"ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED": "true"}


@dataclass
class AwxSite:
    """The objects whose names begin with ovn_awx_name."""

    variables: Variables
    # The API's objects by endpoint, of any organization.
    existing: Mapping[str, Sequence[Result]]

    @cached_property
    def name(self) -> str:
        return str(self.variables.value("ovn_awx_name", DEFAULT_NAME))

    def find(self, endpoint: str, suffix: str = "") -> Result:
        """Return an existing object of this site, or an empty dictionary."""
        organization = self.existing["organizations"][0]["id"]
        return next(
            (
                each
                for each in self.existing[endpoint]
                if each["name"] == f"{self.name} {suffix}".strip() and each.get("organization", organization) in (organization, None)
            ),
            {},
        )

    def faults(self) -> Iterator[Fault]:
        value = self.variables.value
        yield from removed_faults(self.variables)
        if not self.existing["organizations"]:
            yield Fault(
                "ovn_awx_organization",
                f"AWX has no organization {value('ovn_awx_organization', 'Default')}. Create it, or correct the name.",
            )
            return
        if not self.name or self.name != self.name.strip() or self.name.isdecimal():
            yield Fault("ovn_awx_name", f"{self.name!r} is empty, a number, or surrounded by spaces. Use a name such as 'OVN east'.")
        elif any(self.existing[each] and not self.find(each) for each in ("execution_environments", "inventories")):
            yield Fault(
                "ovn_awx_name",
                f"another organization uses the name {self.name}, which must be unique in AWX. Choose another name for this site.",
            )
        if not value("ovn_awx_playbooks_url") and _repository(self.find("projects", "playbooks").get("scm_url", "")) in (
            "",
            PLACEHOLDER_URL,
        ):
            yield Fault(
                "ovn_awx_playbooks_url",
                (
                    "the variable is required, because jobs run the playbooks from that repository with your credentials. "
                    f"Set it to your copy of this collection. Do not use {PLACEHOLDER_URL}, which is not ours."
                ),
            )
        if not str(timeout := value("ovn_awx_approval_timeout", 0)).isdecimal():
            yield Fault("ovn_awx_approval_timeout", f"{timeout!r} is not a number of seconds. Use a whole number, or 0 for no timeout.")
        for variable in (
            "ovn_awx_credentials",
            "ovn_awx_inventory_credential",
            "ovn_awx_playbooks_credential",
            "ovn_awx_registry_credential",
        ):
            yield from (
                Fault(variable, f"AWX has {count} credentials named {name}. Create the credential, or use its numeric ID.")
                for name in self._credential_names(variable)
                if (count := len(self._credentials(name))) != 1
            )

    @property
    def has_other_inventory(self) -> bool:
        value, project = self.variables.value, self.find("projects", "inventory")
        pairs = (
            (_repository(value("ovn_awx_inventory_url")), _repository(project.get("scm_url", ""))),
            (value("ovn_awx_inventory_branch"), project.get("scm_branch")),
            (value("ovn_awx_inventory_path"), self._source.get("source_path")),
        )
        return any(wanted and current and str(wanted) != current for wanted, current in pairs)

    @cached_property
    def _source(self) -> Result:
        return next((each for each in self.existing["inventory_sources"] if each["inventory"] == self.find("inventories").get("id")), {})

    def inventory_source(self) -> Result:
        current = yaml.safe_load(self._source.get("source_vars") or "") or {}
        return {
            "source_vars": {**current, **STRICT_PARSING},
            "source_path": self.variables.value("ovn_awx_inventory_path", self._source.get("source_path", "inventory.yml")),
        }

    def templates(self) -> Iterator[Result]:
        gate = [self.variables["ovn_awx_gate_template"]] if self.skips_empty_approval else []
        for each in (*self.variables["ovn_awx_job_templates"], *gate):
            suffix, survey = each.get("name", each["playbook"]), each.get("survey", [])
            current = self.find("job_templates", suffix)
            # The nodes of the workflow can pass variables only to a template that prompts for them.
            yield {
                **each,
                "name": f"{self.name} {suffix}",
                "survey": _survey_spec(survey),
                **self._attached(current),
                "asks_variables": suffix == "site" or each in gate or _asks_variables(current),
            }

    def _credential_names(self, variable: str) -> list[str]:
        given = self.variables.value(variable) or []
        listed = given if isinstance(given, list) else str(given).split(",") if variable == "ovn_awx_credentials" else [given]
        return list(map(str, listed))

    def _credentials(self, name: str) -> list[Result]:
        """Return the credentials that match an ID, a name, or a named URL of the form NAME++TYPE+KIND++ORGANIZATION."""
        everything = self.existing["credentials"]
        name, _separator, scope = name.partition("++")
        return [each for each in everything if str(each["id"]) == name] or [
            each
            for each in everything
            if each["name"] == name
            and (not scope or each["summary_fields"].get("organization", {}).get("name", "") == scope.rpartition("++")[2])
        ]

    def _attached(self, template: Result) -> Result:
        """Return the `credentials` of a template if they must change. Others stay attached, unless a listed one takes their place."""
        listed = [self._credentials(name)[0] for name in self._credential_names("ovn_awx_credentials")]
        current = {each["id"] for each in template.get("summary_fields", {}).get("credentials", ())}
        replaced = {each["id"] for each in self.existing["credentials"] if _slot(each) in map(_slot, listed)}
        exclusive = (
            self.variables.flag("ovn_awx_credentials_exclusive") and bool(listed) or self.variables.value("ovn_awx_credentials") == []
        )
        wanted = {each["id"] for each in listed} | (set() if exclusive else current - replaced)
        return {} if wanted == current else {"credentials": [str(each) for each in sorted(wanted)]}

    @cached_property
    def _gate(self) -> Result:
        return self.find("job_templates", self.variables["ovn_awx_gate_template"]["name"])

    @cached_property
    def skips_empty_approval(self) -> bool:
        return self.variables.flag("ovn_awx_skip_empty_approval", bool(self._gate))

    def workflow(self) -> Result:
        """Return the `nodes` of the workflow, the obsolete objects, and the survey options if the variables set them."""
        *later, first = self.variables["ovn_awx_workflow"]
        gates = self.variables["ovn_awx_gate_nodes"]
        nodes = [*later, *gates, {**first, "success_nodes": [gates[-1]["identifier"]]}] if self.skips_empty_approval else [*later, first]
        obsolete = bool(self._gate) and not self.skips_empty_approval
        result: Result = {
            "nodes": list(map(self._node, nodes)),
            "obsolete_nodes": [each["identifier"] for each in gates if obsolete],
            "obsolete_templates": [self._gate["name"]] if obsolete else [],
            "asks_variables": _asks_variables(self.find("workflow_job_templates", "change")),
        }
        if self.variables.is_set("ovn_awx_workflow_survey"):
            result["survey_enabled"] = self.variables.flag("ovn_awx_workflow_survey")
        if result.get("survey_enabled"):
            result["survey"] = next(each["survey"] for each in self.templates() if each["playbook"] == "site")
        return result

    def _node(self, node: Result) -> Result:
        if "approval_node" not in node:
            return {**node, "unified_job_template": node["unified_job_template"].replace(DEFAULT_NAME, self.name, 1)}
        timeout = self.variables.value("ovn_awx_approval_timeout")
        return {**node, "approval_node": {**node["approval_node"], **({} if timeout is None else {"timeout": int(timeout)})}}


def _asks_variables(template: Result) -> bool:
    """A new template prompts for variables. An administrator may turn that off, because variables can redirect the credentials."""
    return bool(template.get("ask_variables_on_launch", True))


def _repository(url: str) -> str:
    return url.rstrip("/").removesuffix(".git")


def _slot(credential: Result) -> tuple[int, str]:
    """A job template takes one credential of each type, and one for each Vault ID."""
    return credential["credential_type"], credential.get("inputs", {}).get("vault_id", "")


def _survey_spec(questions: list[Any]) -> Result:
    return {"name": "", "description": "", "spec": questions} if questions else {}


class AwxObjects(StepResult):
    templates: list[dict[str, Any]]
    source: dict[str, Any]
    workflow: dict[str, Any]
    has_environment: bool


def objects(context: Context) -> AwxObjects:
    """Return the options for the modules of awx.awx, or raise InvalidInput. The options of the step are the existing objects."""
    site = AwxSite(context.site.variables, context.options)
    if faults := list(site.faults()):
        raise InvalidInput(faults)
    if site.has_other_inventory and not site.variables.is_set("ovn_awx_name"):
        journal.warn(
            f"This run replaces the inventory repository, branch or path of the existing site {site.name} in AWX. To add a site instead, "
            "run the playbook with the previous values, and then with a new ovn_awx_name."
        )
    return {
        "templates": list(site.templates()),
        "source": site.inventory_source(),
        "workflow": site.workflow(),
        "has_environment": bool(site.find("execution_environments")),
    }
