# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Load the default variables of a role."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import yaml

ROLES = Path(__file__).parents[2] / "roles"


def role_defaults(role: str) -> dict[str, Any]:
    """Return the variables in the role's defaults directory, without those of its dependencies."""
    files = sorted((ROLES / role / "defaults").rglob("*.yml"))
    return {name: value for file in files for name, value in (yaml.safe_load(file.read_text()) or {}).items()}
