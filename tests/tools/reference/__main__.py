# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write the generated pages of the manual: PYTHONPATH=.cache/collections .venv/bin/python -m tests.tools.reference"""

from __future__ import annotations

from ...support.guides import GUIDES
from .pages import PAGES, render

for name in PAGES:
    (GUIDES / f"{name}.rst").write_text(render(name), encoding="utf-8")
