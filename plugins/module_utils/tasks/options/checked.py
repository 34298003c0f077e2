# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the resources of a network configuration as Ansible validates module options."""

from __future__ import annotations

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

TYPES = {"str": str, "bool": bool, "int": int}


class Checker:
    """Validates resources of one type, skipping Ansible's much slower validator for those that need no conversion."""

    def __init__(self, options: dict):
        self.options = options
        self.validator = ArgumentSpecValidator(options)
        self.defaults = {name: spec.get("default") for name, spec in options.items()}
        self.required = {name for name, spec in options.items() if spec.get("required")}

    def check(self, entry: dict) -> tuple[dict, list[str]]:
        """Return the resource with its defaults added, and its error messages."""
        if self.required <= entry.keys() <= self.options.keys() and all(
            _is_right(self.options[name], value) for name, value in entry.items()
        ):
            return {**self.defaults, **entry}, []
        checked = self.validator.validate(entry)
        return dict(checked.validated_parameters), checked.error_messages


def _is_right(spec: dict, value: object) -> bool:
    """Return whether Ansible would accept a value unchanged."""
    if value is None:
        return not (spec.get("required") or "default" in spec or "choices" in spec)
    if spec["type"] == "list":
        return isinstance(value, list) and spec.get("elements") == "str" and all(isinstance(each, str) for each in value)
    return (
        isinstance(value, TYPES.get(spec["type"], ()))
        and isinstance(value, bool) == (spec["type"] == "bool")
        and ("choices" not in spec or value in spec["choices"])
    )
