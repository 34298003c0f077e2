# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Render views in the requested format. No I/O."""

from __future__ import annotations

from pathlib import PurePath

from .mermaid import mermaid
from .page import page
from .svg import svg
from .views import View

HTML, SVG, MERMAID = FORMATS = ("html", "svg", "mermaid")


def format_of(path: str) -> str:
    """Return the format that a file's extension selects."""
    return {".svg": SVG, ".md": MERMAID, ".mmd": MERMAID}.get(PurePath(path).suffix, HTML)


def drawn(form: str, title: str, views: list[View], expectations: list[dict]) -> str:
    """Render the graph. HTML includes all views and the reachability results; other formats show only the first view."""
    if form == HTML:
        return page(title, views, expectations)
    return svg(views[0]) if form == SVG else mermaid(views[0])
