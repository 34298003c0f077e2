# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Render a view as a Mermaid flowchart for use in Markdown. No I/O."""

from __future__ import annotations

from collections.abc import Iterator

from .svg import MOST
from .views import Box, View


def mermaid(view: View) -> str:
    """Return the view as Mermaid flowchart source."""
    return "\n".join(["flowchart TB", *_lines(view), ""])


def _lines(view: View) -> Iterator[str]:
    names: dict[str, str] = {}

    def node(key: str, text: str) -> str:
        names.setdefault(key, f"n{len(names)}")
        return f'  {names[key]}["{text}"]'

    for section in view.sections:
        uplink = f"uplink {section.title}"
        if section.title:
            yield node(uplink, _plain(uplink))
        for group in section.groups:
            for box in (*([group.head] if group.head else []), *group.boxes):
                yield node(box.key, _text(box))
            top, *below = [*([group.head] if group.head else []), *group.boxes]
            if section.title:
                yield f"  {names[uplink]} --- {names[top.key]}"
            for box in below:
                yield f"  {names[top.key]} --- {names[box.key]}"
    for one, other in view.links:
        yield f"  {names[one]} -.- {names[other]}"


def _text(box: Box) -> str:
    lines = [box.label, *box.details, *(f"{each.label} ({each.note})" if each.note else each.label for each in box.entries[:MOST])]
    if len(box.entries) > MOST:
        lines.append(f"and {len(box.entries) - MOST} more")
    return "<br>".join(map(_plain, lines))


def _plain(text: str) -> str:
    """Escape text for a node label (Mermaid, Flowcharts: Entity codes to escape characters)."""
    text = text.replace("+", "#43;").replace("- ", "#45; ")  # Markdown would treat these as list markers
    return text.replace("&", "#amp;").replace('"', "#quot;").replace("<", "#lt;").replace(">", "#gt;")
