# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Render views as a self-contained HTML page with search, zoom, details and packet paths. No I/O."""

from __future__ import annotations

import json
from collections.abc import Iterable
from html import escape

from .svg import STYLE, svg
from .views import View

LOOKS = """
body { margin: 0; font: 14px system-ui, sans-serif; background: var(--paper); color: var(--ink) }
header { position: sticky; top: 0; display: flex; flex-wrap: wrap; gap: 8px; align-items: center; padding: 10px 20px; background: var(--paper);
  border-bottom: 1px solid var(--line) }
h1 { font-size: 16px; margin: 0 12px 0 0 }
button, input, select { font: inherit; color: var(--ink); background: var(--box); border: 1px solid var(--line); border-radius: 6px; padding: 4px 10px }
button[aria-pressed=true] { background: var(--bar); color: #ffffff }
input { min-width: 260px } main { overflow: auto } svg { display: block; width: 100%; height: auto }
section[hidden] { display: none } .box { cursor: pointer } .searching [data-key]:not(.found) { opacity: .25 }
select { max-width: 360px } output { flex-basis: 100% } output:empty { display: none }
.box:focus > rect, .box:hover > rect { stroke: var(--bar); stroke-width: 2 }
dialog { color: var(--ink); background: var(--paper); border: 1px solid var(--line); border-radius: 10px; max-width: 90vw; max-height: 80vh }
dialog::backdrop { background: #0006 } td { padding: 2px 12px 2px 0 } td.up::before { content: "● "; color: var(--up) }
td.down::before { content: "● "; color: var(--down) }
@media print { header > :not(h1):not(output), dialog { display: none } section[hidden] { display: block } header { position: static }
  svg { width: 100% !important } }
"""
SCRIPT = """
const boxes = JSON.parse(document.getElementById("boxes").textContent);
const sections = [...document.querySelectorAll("section")];
const pages = [...document.querySelectorAll("header [data-view]")];
const dialog = document.querySelector("dialog");
const search = document.querySelector("input");
const ways = document.querySelector("select");
let zoom = 1;
function show(view) {
  sections.forEach(section => section.hidden = section.id !== view);
  pages.forEach(page => page.setAttribute("aria-pressed", page.dataset.view === view));
}
function scale(factor) {
  zoom = Math.min(Math.max(zoom * factor, 0.25), 8);
  document.querySelectorAll("svg").forEach(svg => svg.style.width = `${zoom * 100}%`);
}
function texts(box) { return [box.title, ...box.details, ...box.entries.flat()].join(" ").toLowerCase(); }
function light(keys, words) {
  document.body.classList.toggle("searching", keys !== null);
  document.querySelectorAll("[data-key]").forEach(each => each.classList.toggle("found", keys?.includes(each.dataset.key) ?? false));
  document.querySelector("output").textContent = words;
  document.querySelector("section:not([hidden]) .box.found")?.scrollIntoView({block: "center"});
}
function find() {
  const wanted = search.value.trim().toLowerCase();
  ways.selectedIndex = 0;
  light(wanted ? Object.keys(boxes).filter(key => texts(boxes[key]).includes(wanted)) : null, "");
}
function follow() {
  const way = ways.selectedOptions[0].dataset;
  search.value = "";
  light(JSON.parse(way.keys ?? "null"), way.words ?? "");
}
function open(key) {
  const box = boxes[key];
  const table = document.createElement("table");
  for (const [text, detail, state] of box.entries) {
    const row = table.insertRow();
    row.insertCell().textContent = text;
    row.cells[0].className = state;
    row.insertCell().textContent = detail;
  }
  const title = document.createElement("h2");
  title.textContent = box.title;
  const details = document.createElement("p");
  details.textContent = box.details.join(", ");
  dialog.replaceChildren(title, details, table);
  dialog.showModal();
}
pages.forEach(page => page.addEventListener("click", () => show(page.dataset.view)));
document.getElementById("closer").addEventListener("click", () => scale(1.25));
document.getElementById("further").addEventListener("click", () => scale(0.8));
search.addEventListener("input", find);
ways.addEventListener("change", follow);
dialog.addEventListener("click", () => dialog.close());
document.querySelectorAll(".box").forEach(each => {
  each.tabIndex = 0;
  each.addEventListener("click", () => open(each.dataset.key));
  each.addEventListener("keydown", event => { if (event.key === "Enter") open(each.dataset.key); });
});
show(sections.some(section => `#${section.id}` === location.hash) ? location.hash.slice(1) : sections[0].id);
"""


def page(title: str, views: list[View], expectations: list[dict]) -> str:
    """Return the HTML. The page opens on the first view, and printing includes all views."""
    buttons = "".join(f'<button data-view="{_id(view)}">{escape(view.title)}</button>' for view in views)
    sections = "".join(f'<section id="{_id(view)}">{svg(view, style="")}</section>' for view in views)
    return (
        f'<!DOCTYPE html>\n<html lang="en" class="page"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
        f"<title>{escape(title)}</title><style>{STYLE}{LOOKS}</style></head><body>"
        f"<header><h1>{escape(title)}</h1>{buttons}"
        '<input type="search" placeholder="Search names and addresses" aria-label="Search">'
        '<button id="closer" aria-label="Zoom in">+</button><button id="further" aria-label="Zoom out">−</button>'
        f'<select aria-label="Expectations"{"" if expectations else " hidden"}><option>Show the path of an expectation</option>'
        f"{''.join(map(_ways, expectations))}</select><output></output></header>"
        f'<main>{sections}</main><dialog></dialog><script type="application/json" id="boxes">{_contents(views)}</script>'
        f"<script>{SCRIPT}</script></body></html>\n"
    )


def _ways(expectation: dict) -> str:
    label = f"{'' if expectation['met'] else 'NOT MET: '}{expectation['expectation']}"
    return f'<optgroup label="{escape(label)}">{"".join(map(_way, expectation["connections"]))}</optgroup>'


def _way(connection: dict) -> str:
    keys = json.dumps([*connection["path"], *(f"host {name}" for name in connection["chassis"])])
    via = f" through {', '.join(connection['via'])}" if connection.get("via") else ""
    words = f"{' → '.join([connection['from'], *connection['path']])}: {connection['reason'] or f'the packet is delivered{via}'}."
    return f'<option data-keys="{escape(keys)}" data-words="{escape(words)}">{escape(connection["from"])} → {escape(connection["to"])}</option>'


def _id(view: View) -> str:
    return view.title.lower()


def _contents(views: Iterable[View]) -> str:
    """Return the full contents of all boxes as JSON that is safe inside a script element."""
    known = {
        box.key: {
            "title": box.label,
            "details": box.details,
            "entries": [(each.label, f"{each.detail} {each.note}".strip(), each.state) for each in box.entries],
        }
        for view in views
        for box in view.boxes
    }
    return json.dumps(known, separators=(",", ":")).replace("<", "\\u003c")
