# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Merge two views into one that marks additions, changes and deletions. No I/O."""

from __future__ import annotations

from dataclasses import replace

from .views import ADD, CHANGE, DESTROY, Box, Entry, Group, Section, View


def compared(before: View, after: View) -> View:
    """Return the view after a change, including the deleted items."""
    old, new = ({box.key: box for box in view.boxes} for view in (before, after))
    marked = {key: _box(old.get(key), new.get(key), box) for key, box in {**old, **new}.items()}
    groups: dict[str, list[Group]] = {}
    for view in (after, before):
        for section in view.sections:
            for group in section.groups:
                head = marked.pop(group.head.key, None) if group.head else None
                boxes = tuple(marked.pop(box.key) for box in group.boxes if box.key in marked)
                if head or boxes:
                    groups.setdefault(section.title, []).append(Group(head, boxes))
    return replace(after, sections=tuple(Section(title, tuple(some)) for title, some in groups.items()))


def _box(before: Box | None, after: Box | None, box: Box) -> Box:
    """Mark a box and its entries. Changed entries come first, so that truncation does not hide them."""
    old, new = ({entry.text: entry for entry in each.entries} if each else {} for each in (before, after))
    entries = [replace(entry, action=_action(old.get(text), new.get(text))) for text, entry in {**old, **new}.items()]
    return replace(box, action=_action(before, after), entries=tuple(sorted(entries, key=lambda entry: not entry.action)))


def _action(before: Box | Entry | None, after: Box | Entry | None) -> str:
    if before is None or after is None:
        return ADD if after else DESTROY
    return "" if before == after else CHANGE
