# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The network_zone task: the zone file of what the database knows of networks and their instances."""

from __future__ import annotations

import time

from ..arguments import CONNECTION, STATE, merge
from ..connect import Connection
from ..errors import InvalidInput
from ..host.links.files import read_text, replace_text
from ..network.base.reading import Reading
from ..network.document.compiler import DocumentChange
from ..network.document.zone import check_zone, read_zone, serial_of, zone_file, zone_records, zone_warnings
from ..reconcile.summary import summary
from ..run import uncollected
from .document.recollection import compiled
from .options.common import TEXT, TEXTS

TYPES = ("A", "AAAA", "CAA", "CNAME", "MX", "NS", "PTR", "SRV", "SSHFP", "TLSA", "TXT")
RECORD_OPTIONS = {
    "name": {"type": "str", "required": True},
    "description": TEXT,
    "entries": {"type": "list", "elements": "dict", "required": True, "options": {
        "type": {"type": "str", "choices": list(TYPES), "required": True},
        "value": {"type": "str", "required": True},
        "ttl": {"type": "int", "default": 300},
    }},
}
ARGUMENTS = merge(
    {
        "name": {"type": "str", "required": True},
        "path": {"type": "path", "required": True},
        "dns_nameservers": TEXTS,
        "dns_contact": TEXT,
        "network_nat": {"type": "bool", "default": True},
        "records": {"type": "list", "elements": "dict", "options": RECORD_OPTIONS},
    },
    STATE,
    CONNECTION,
)


def run_network_zone(params: dict, check_mode: bool, is_stored: bool = False) -> dict:
    """The result of the module: what changed in the file, and its serial. With C(is_stored), the options are those of an earlier run."""
    before = read_text(params["path"])
    after, warnings = ("", []) if params["state"] == "absent" else _text(params, before, is_stored)
    if after != before and not check_mode:
        replace_text(params["path"], after)
    verb = "add" if not before else "change" if after else "destroy"
    header = {"before_header": params["path"], "after_header": params["path"]}
    return {
        "changed": after != before,
        "plan": summary([(verb, "file", f"file {params['path']}")] if after != before else ()),
        "diff": [{**header, "before": before, "after": after}] if after != before else [],
        "serial": serial_of(after),
        **({"warnings": warnings} if warnings else {}),
    }


@uncollected
def _text(params: dict, before: str, is_stored: bool) -> tuple[str, list[str]]:
    given = Reading(params, is_remembered=is_stored)
    zone = read_zone(given)
    _raise(given)
    with Connection.of(params).northbound() as session:
        document = compiled(session, DocumentChange(), whole=True).document
    records = zone_records(zone, document)
    check_zone(zone, records, given)
    _raise(given)
    return zone_file(zone, records, before, time.strftime("%Y%m%d", time.gmtime())), list(zone_warnings(zone, document))


def _raise(given: Reading) -> None:
    if given.faults:
        raise InvalidInput(list(dict.fromkeys(given.faults)))
