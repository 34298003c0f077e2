# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _certificates module: run pki_certificate for all certificates of a host."""

from __future__ import annotations

from typing import Any

from ..run import Task
from ..runtime.nested import perform_nested
from . import identity

ARGUMENTS = {"certificates": {"type": "dict", "required": True}}
CERTIFICATE = Task(identity.ARGUMENTS, identity.run_pki_certificate, identity.RULES)


def run_certificates(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    results = {name: perform_nested(CERTIFICATE, arguments, check_mode) for name, arguments in params["certificates"].items()}
    changes = [_describe(name, params["certificates"][name], result["reason"]) for name, result in results.items() if result["changed"]]
    warnings = [text for result in results.values() for text in result.pop("warnings", ())]
    return {"changed": bool(changes), "changes": changes, "certificates": results, **({"warnings": warnings} if warnings else {})}


def _describe(name: str, arguments: dict[str, Any], reason: str) -> str:
    if reason:
        return f"install the {name} certificate" if "certificate" in arguments else f"request the {name} certificate ({reason})"
    return (
        f"update the {name} certificate or its trusted CAs"
        if "certificate_file" in arguments
        else f"update the trusted CAs of the {name} certificate"
    )
