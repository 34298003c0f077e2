# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A stateful stand-in for the AWX API.

Its routes are a subset of those in awx/api/urls of AWX 24.6.1, and any other URL returns 404. It stores objects and links, and applies
the rules that the awx playbook depends on, each of which names its counterpart in AWX's source. It has no authentication, clones no
repositories and runs no jobs. tests/unit/playbooks/test_awx_output.py covers the truncation of job events.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from itertools import count
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit

from ..support.cloud import PLACE

# Each collection with the routes below one of its objects.
ROUTES = {
    "credential_types": (),
    "credentials": (),
    "execution_environments": (),
    "inventories": (),
    "inventory_sources": (),
    "job_templates": ("credentials", "launch", "survey_spec"),
    "organizations": (),
    "project_updates": (),
    "projects": ("update",),
    "unified_job_templates": (),
    "workflow_approval_templates": (),
    "workflow_job_template_nodes": ("create_approval_template", "failure_nodes", "success_nodes"),
    "workflow_job_templates": ("launch", "survey_spec"),
}
UNIFIED = ("inventory_sources", "job_templates", "projects", "workflow_job_templates")
URL = re.compile(r"/api/v2/(\w+)/(?:(\d+)/(?:(\w+)/)?)?")
REVISION = {"scm_revision": "0" * 40}
FINISHED = {"status": "successful", "failed": False, "elapsed": 1, "started": "2026-01-01T00:00:00Z", "finished": "2026-01-01T00:00:01Z"}
Reply = tuple[int, dict]


class Awx(HTTPServer):
    """Serves on a free loopback port until shutdown() is called."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.objects: dict[int, dict] = {}
        self._ids = count(1)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def create(self, collection: str, fields: dict) -> dict:
        """Store and return a new object."""
        number = next(self._ids)
        url = f"/api/v2/{collection}/{number}/"
        self.objects[number] = {
            **fields,
            **(REVISION if collection.startswith("project") else {}),
            "id": number,
            "url": url,
            "summary_fields": {},
            "type": "inventory" if collection == "inventories" else collection[:-1],
            "related": {route: f"{url}{route}/" for route in ROUTES[collection]},
        }
        return self.objects[number]

    def find(self, collection: str, **filters: str) -> list[dict]:
        """Return the objects of a collection that have the given field values."""
        collections = UNIFIED if collection == "unified_job_templates" else (collection,)
        return [each for each in self.objects.values() if each["url"].split("/")[3] in collections and matches(each, filters)]

    def synchronize(self, source: dict, checkout: Path) -> subprocess.CompletedProcess:
        """Import an inventory like RunInventoryUpdate and inventory_import.py, which merges the variables of "all" and replaces the rest."""
        environment = {**json.loads(source.get("source_vars", "{}")), **os.environ, "ANSIBLE_INVENTORY_UNPARSED_FAILED": "True"}
        run = subprocess.run(
            ["ansible-inventory", "--list", "--export", "-i", checkout / source["source_path"]],
            env=environment,
            capture_output=True,
            text=True,
            check=False,
        )
        if run.returncode == 0:
            inventory, groups = self.objects[source["inventory"]], json.loads(run.stdout)
            groups["all"]["vars"] = {**inventory.get("script", {}).get("all", {}).get("vars", {}), **groups["all"].get("vars", {})}
            inventory["script"] = groups
        return run

    def answer(self, method: str, path: str, query: dict, body: dict) -> Reply:
        """Return the status and body of the response to a request."""
        match = URL.fullmatch(path)
        collection, number, route = match.groups() if match else ("", "", "")
        if collection not in ROUTES or (route and route not in ROUTES[collection]) or (number and not self.find(collection, id=number)):
            return 404, {}
        if error := self._validate(body):
            return 400, {"error": error}
        if not number:
            return (201, self.create(collection, body)) if method == "POST" else page(self.find(collection, **query))
        item = self.objects[int(number)]
        if route:
            return self._related(method, item, route, body)
        if method == "DELETE":
            del self.objects[item["id"]]
            return 204, {}
        # ExecutionEnvironmentSerializer.validate()
        if collection == "execution_environments" and body.get("organization") not in (None, item.get("organization")):
            return 400, {"organization": "cannot change"}
        item.update(body)
        return (200, item) if method in ("GET", "PATCH") else (405, {})

    def _related(self, method: str, item: dict, route: str, body: dict) -> Reply:
        if route == "launch":
            return launch(item, body.get("extra_vars", {}))
        if route == "update":
            return 202, self.create("project_updates", {"name": item["name"], **FINISHED})
        if route == "create_approval_template":
            template = self.create("workflow_approval_templates", body)
            item["unified_job_template"], item["related"]["unified_job_template"] = template["id"], template["url"]
            return 201, template
        if route == "survey_spec":
            if method != "GET":
                item[route] = body
            return 200, item.get(route, {})
        if method == "GET":
            return page([self.objects[each] for each in item.get(route, [])])
        others = [each for each in item.get(route, []) if each != body["id"]]
        linked = others if body.get("disassociate") else [*others, body["id"]]
        if route == "credentials":
            credentials = [self.objects[each] for each in linked]
            # JobTemplateCredentialsList.is_valid_relation()
            if len({(each["credential_type"], each.get("inputs", {}).get("vault_id")) for each in credentials}) < len(linked):
                return 400, {"error": "several credentials of one type"}
            item["summary_fields"][route] = [{"id": each["id"], "name": each["name"]} for each in credentials]
        item[route] = linked
        return 204, {}

    def _validate(self, body: dict) -> str:
        if "playbook" in body and not (PLACE / body["playbook"]).is_file():
            return "unknown playbook"
        questions = body.get("spec", [])
        if len({each["variable"] for each in questions if {"type", "question_name", "variable", "required"} <= each.keys()}) < len(
            questions
        ):
            return "incomplete or duplicate survey question"
        template = self.objects.get(body.get("unified_job_template", 0))
        if template and any(field in body and not template.get(f"ask_{field}_on_launch") for field in ("job_type", "diff_mode")):
            return "the node sets a field that its template does not prompt for"
        return ""


def matches(item: dict, filters: dict) -> bool:
    def test(key: str) -> bool:
        field, _separator, operator = key.removeprefix("or__").partition("__")
        return str(item.get(field)).startswith(filters[key]) if operator == "startswith" else str(item.get(field)) == filters[key]

    alternatives = {key for key in filters if key.startswith("or__")}
    return all(map(test, filters.keys() - alternatives - {"page_size"})) and (not alternatives or any(map(test, alternatives)))


def launch(template: dict, given: dict) -> Reply:
    """Validate the types of the extra variables and add the survey's defaults, like SurveyJobTemplateMixin."""
    questions = template["survey_spec"]["spec"] if template.get("survey_enabled") else []
    for each in questions:
        value = given.get(each["variable"])
        valid = (
            value in each["choices"]
            if "choices" in each
            else isinstance(value, int if each["type"] == "integer" else str) and not isinstance(value, bool)
        )
        if not valid and (each["variable"] in given or each["required"]):
            return 400, {"variables_needed_to_start": [each["variable"]]}
    defaults = {each["variable"]: each["default"] for each in questions if "default" in each}
    return 201, {"extra_vars": {**json.loads(template.get("extra_vars", "{}")), **defaults, **given}}


def page(results: list[dict]) -> Reply:
    return 200, {"count": len(results), "next": None, "previous": None, "results": results}


class Handler(BaseHTTPRequestHandler):
    server: Awx

    def log_message(self, *_arguments: object) -> None:
        """Keep the hundreds of requests out of test reports."""

    def respond(self) -> None:
        url = urlsplit(self.path)
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        status, reply = self.server.answer(self.command, url.path, dict(parse_qsl(url.query)), body)
        self.send_response(status)
        self.end_headers()
        if status != 204:
            self.wfile.write(json.dumps(reply).encode())

    do_GET = do_POST = do_PATCH = do_DELETE = respond
