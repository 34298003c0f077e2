# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Render a view as SVG, without I/O. Sections are stacked vertically, and their groups wrap from left to right."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from html import escape

from .views import Box, Entry, Group, Section, View

# Sizes in pixels. LETTER and SMALL are the character widths of labels and of detail text.
WIDTH, BOX, GAP, LINE, HEAD, MARGIN = 1240, 236, 16, 20, 28, 20
LETTER, SMALL = 7.4, 6.3
# The maximum number of entries shown in a box.
MOST = 12
STYLE = """
.page { --ink: #1f2933; --soft: #66788a; --line: #b8c4ce; --paper: #ffffff; --box: #f5f7fa; --bar: #2f5d8a; --up: #2e8b57; --down: #c8452f }
@media (prefers-color-scheme: dark) {
  .page { --ink: #e4e9ee; --soft: #94a3b2; --line: #46535f; --paper: #15191d; --box: #20272d; --bar: #4d84b8; --up: #57b981; --down: #e8735e }
}
@media print { .page { --paper: #ffffff; --ink: #000000; --box: #ffffff; --soft: #444444 } }
.page { background: var(--paper); font: 13px system-ui, sans-serif }
text { fill: var(--ink) } .soft { fill: var(--soft); font-size: 11px } .title { font-weight: 600 } .bar text { fill: #ffffff; font-weight: 600 }
.bar rect { fill: var(--bar) } .box > rect { fill: var(--box); stroke: var(--line) } .wire { stroke: var(--line); stroke-width: 2; fill: none }
.peer { stroke: var(--bar); stroke-width: 1.5; stroke-dasharray: 5 4; fill: none } .up { fill: var(--up) } .down { fill: var(--down) }
.add { --action: var(--up) } .change { --action: #b7791f } .destroy { --action: var(--down) }
text.add, text.change, text.destroy { fill: var(--action); font-weight: 600 }
.box.add > rect, .box.change > rect, .box.destroy > rect { stroke: var(--action); stroke-width: 2 }
"""


@dataclass
class Drawing:
    """The SVG fragments so far and their lower edge. C(tops) has the top, left and width of each box, for links."""

    parts: list[str] = field(default_factory=list)
    bottom: float = MARGIN
    tops: dict[str, tuple[float, float, float]] = field(default_factory=dict)


def svg(view: View, style: str = STYLE) -> str:
    """Return a standalone SVG image of the view."""
    drawing = Drawing()
    for section in view.sections:
        _section(section, drawing)
    links = [_link(drawing.tops[one], drawing.tops[other]) for one, other in view.links]
    height = drawing.bottom + MARGIN
    width = max([WIDTH, *(_width(group) + 2 * MARGIN for section in view.sections for group in section.groups)])
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" class="page" viewBox="0 0 {width:g} {height:g}" role="img" aria-label="{escape(view.title)}">'
        f"<style>{style}</style>{''.join(links)}{''.join(drawing.parts)}</svg>\n"
    )


def _section(section: Section, drawing: Drawing) -> None:
    """Draw a section, repeating the uplink's bar above each row."""
    for number, row in enumerate(_rows(section.groups)):
        top = drawing.bottom
        if section.title:
            again = "" if number == 0 else " (continued)"
            drawing.parts.append(
                f'<g class="bar" data-key="uplink {escape(section.title)}">'
                f'<rect x="{MARGIN}" y="{top:g}" width="{WIDTH - 2 * MARGIN}" height="{HEAD}" rx="6"/>'
                f'<text x="{MARGIN + 12}" y="{top + 19:g}">uplink {escape(section.title + again)}</text></g>'
            )
            drawing.bottom += HEAD + GAP
        left, start = float(MARGIN), drawing.bottom
        for group in row:
            if section.title:
                middle = left + _width(group) / 2
                drawing.parts.append(f'<path class="wire" d="M{middle:g} {top + HEAD:g}V{start:g}"/>')
            drawing.bottom = max(drawing.bottom, _group(group, left, start, drawing))
            left += _width(group) + GAP
        drawing.bottom += GAP


def _rows(groups: tuple[Group, ...]) -> Iterator[list[Group]]:
    """Split groups into rows that fit the page. An oversized group gets its own row."""
    row: list[Group] = []
    for group in groups:
        if row and sum(_width(each) + GAP for each in [*row, group]) - GAP > WIDTH - 2 * MARGIN:
            yield row
            row = []
        row.append(group)
    if row:
        yield row


def _width(group: Group) -> float:
    return max(len(group.boxes), 1) * (BOX + GAP) - GAP


def _group(group: Group, left: float, top: float, drawing: Drawing) -> float:
    """Draw a group and return the y coordinate of its bottom edge."""
    below = top
    if group.head:
        below = _box(group.head, left, top, _width(group), drawing) + GAP
    bottoms = [below - GAP]
    for number, box in enumerate(group.boxes):
        at = left + number * (BOX + GAP)
        if group.head:
            drawing.parts.append(f'<path class="wire" d="M{at + BOX / 2:g} {below - GAP:g}V{below:g}"/>')
        bottoms.append(_box(box, at, below, BOX, drawing))
    return max(bottoms)


def _box(box: Box, left: float, top: float, width: float, drawing: Drawing) -> float:
    shown, more = box.entries[:MOST], len(box.entries) - MOST
    lines = len(box.details) + len(shown) + sum(bool(entry.note) for entry in shown) + (more > 0)
    height = HEAD + lines * LINE + (6 if lines else 0)
    drawing.tops[box.key] = top, left, width
    parts = [
        f'<g class="box {box.action}" data-key="{escape(box.key)}"><title>{escape(box.title)}</title>'
        f'<rect x="{left:g}" y="{top:g}" width="{width:g}" height="{height:g}" rx="8"/>'
        f'<text class="title {box.action}" x="{left + 12:g}" y="{top + 19:g}">{_cut(box.label, (width - 24) / LETTER)}</text>'
    ]
    at = top + HEAD + 13
    for detail in box.details:
        parts.append(f'<text class="soft" x="{left + 12:g}" y="{at:g}">{_cut(detail, (width - 24) / SMALL)}</text>')
        at += LINE
    for entry in shown:
        parts.append(_entry(entry, left, at, width))
        at += LINE
        if entry.note:
            parts.append(f'<text class="soft" x="{left + 26:g}" y="{at - 4:g}">{_cut(entry.note, (width - 32) / SMALL)}</text>')
            at += LINE
    if more > 0:
        parts.append(f'<text class="soft" x="{left + 12:g}" y="{at:g}">and {more} more</text>')
    drawing.parts.append("".join([*parts, "</g>"]))
    return top + height


def _entry(entry: Entry, left: float, at: float, width: float) -> str:
    dot = f'<circle class="{entry.state}" cx="{left + 16:g}" cy="{at - 4:g}" r="3.5"/>' if entry.state else ""
    room = width - 46
    text = _cut(entry.label, room / LETTER)
    return (
        f'{dot}<text class="{entry.action}" x="{left + 26:g}" y="{at:g}">{text}</text>'
        f'<text class="soft" text-anchor="end" x="{left + width - 12:g}" y="{at:g}">'
        f"{escape(_fitting(entry.detail, (room - len(entry.label) * LETTER) / SMALL))}</text>"
    )


def _cut(text: str, letters: float) -> str:
    return escape(text if len(text) <= letters else f"{text[: max(int(letters) - 1, 0)]}…")


def _fitting(text: str, letters: float) -> str:
    """Return the leading words that fit, so that no address is cut in half."""
    found = ""
    for word in text.split():
        if len(found) + len(word) + 1 > letters:
            break
        found = f"{found} {word}".strip()
    return found


def _link(one: tuple[float, float, float], other: tuple[float, float, float]) -> str:
    """Return a dashed line between the top edges of two boxes. It changes rows in the gap to the left of the second box."""
    (top, left, width), (other_top, other_left, other_width) = sorted((one, other))
    descent = f"H{other_left - GAP / 2:g}V{other_top - GAP / 2:g}" if other_top != top else ""
    start, end = left + width / 2 + 20, other_left + other_width / 2 - 20
    return f'<path class="peer" d="M{start:g} {top:g}V{top - GAP / 2:g}{descent}H{end:g}V{other_top:g}"/>'
