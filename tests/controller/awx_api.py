# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A stateful stand-in for the AWX API.

Its routes are a subset of those in awx/api/urls of AWX 24.6.1, and any other URL returns 404. It stores objects and links, and applies
a few of AWX's validation rules. It has no authentication, clones no repositories and runs no jobs.
"""

from __future__ import annotations

import json
import re
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlsplit

from ..support.cloud import PLACE

# Each collection with the routes below one of its objects.
ROUTES = {
    "credential_types": (),
    "credentials": (),
    "execution_environments": (),
    "inventories": (),
    "inventory_sources": (),
    "job_templates": ("credentials", "survey_spec"),
    "organizations": (),
    "project_updates": (),
    "projects": ("update",),
    "unified_job_templates": (),
    "workflow_approval_templates": (),
    "workflow_job_template_nodes": ("create_approval_template", "success_nodes"),
    "workflow_job_templates": (),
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
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def create(self, collection: str, fields: dict) -> dict:
        """Store and return a new object."""
        number = len(self.objects) + 1
        url = f"/api/v2/{collection}/{number}/"
        self.objects[number] = {
            **fields, **(REVISION if collection.startswith("project") else {}), "id": number, "url": url, "summary_fields": {},
            "type": "inventory" if collection == "inventories" else collection[:-1],
            "related": {route: f"{url}{route}/" for route in ROUTES[collection]},
        }
        return self.objects[number]

    def find(self, collection: str, **filters: str) -> list[dict]:
        """Return the objects of a collection that have the given field values."""
        collections = UNIFIED if collection == "unified_job_templates" else (collection,)
        return [each for each in self.objects.values()
                if each["url"].split("/")[3] in collections and all(str(each.get(key)) == value for key, value in filters.items())]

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
        item.update(body)
        return (200, item) if method in ("GET", "PATCH") else (405, {})

    def _related(self, method: str, item: dict, route: str, body: dict) -> Reply:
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
        item[route] = others if body.get("disassociate") else [*others, body["id"]]
        return 204, {}

    def _validate(self, body: dict) -> str:
        if "playbook" in body and not (PLACE / body["playbook"]).is_file():
            return "unknown playbook"
        questions = body.get("spec", [])
        if len({each["variable"] for each in questions if {"type", "question_name", "variable", "required"} <= each.keys()}) < len(questions):
            return "incomplete or duplicate survey question"
        template = self.objects.get(body.get("unified_job_template", 0))
        if template and any(field in body and not template.get(f"ask_{field}_on_launch") for field in ("job_type", "diff_mode")):
            return "the node sets a field that its template does not prompt for"
        return ""


def page(results: list[dict]) -> Reply:
    return 200, {"count": len(results), "next": None, "previous": None, "results": results}


class Handler(BaseHTTPRequestHandler):
    server: Awx

    def respond(self) -> None:
        url = urlsplit(self.path)
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        status, reply = self.server.answer(self.command, url.path, dict(parse_qsl(url.query)), body)
        self.send_response(status)
        self.end_headers()
        if status != 204:
            self.wfile.write(json.dumps(reply).encode())

    do_GET = do_POST = do_PATCH = do_DELETE = respond
