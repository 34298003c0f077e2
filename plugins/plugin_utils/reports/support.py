# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build the support bundle: redacted diagnostics from hosts and databases, with an index."""

from __future__ import annotations

import base64
import gzip
import io
import tarfile
import time
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from .redact import PLACEHOLDER, redact
from .status import status


@dataclass(frozen=True)
class Part:
    """A file of the bundle. C(what) describes it or, if C(text) is None, explains why it is missing."""

    name: str
    what: str
    text: str | None = None


def support(hostvars: Mapping[str, Mapping], hosts: Iterable[str], info: dict, chassis: Iterable[str]) -> str:
    """Return the bundle as a base64-encoded tar.gz. C(info) and C(chassis) are passed to status()."""
    parts = [_status(info, chassis), *(part for host in hosts for part in _of_host(host, hostvars[host]["__diagnostics_gathered"]))]
    texts, redacted = {}, {}
    for part in parts:
        if part.text is not None:
            texts[part.name], redacted[part.name] = redact(part.text)
    return _packed({"INDEX.txt": "\n".join(_index(parts, redacted)), **texts})


def _status(info: dict, chassis: Iterable[str]) -> Part:
    name = "status.txt"
    if "networks" not in info:
        return Part(name, f"cannot read the databases: {_why(info)}")
    told = status(info, chassis, ())
    return Part(name, "chassis, networks, NICs and detected problems", "\n".join([*told["lines"], "Problems:", *told["faults"], ""]))


def _of_host(host: str, answer: Mapping) -> Iterator[Part]:
    """Yield the files in one host's output of roles/diagnostics/files/support.sh."""
    if not answer.get("stdout"):
        yield Part(host, f"no response: {_why(answer)}")
    # Skip unrelated output, such as a login banner.
    for name, what, data in (line.split("|") for line in answer.get("stdout", "").splitlines() if line.count("|") == 2):
        if data.startswith("!"):
            yield Part(f"{host}/{name}", f"{data[1:]} is not installed")
        else:
            yield Part(f"{host}/{name}", what, gzip.decompress(base64.b64decode(data)).decode(errors="replace"))


def _why(result: Mapping) -> str:
    """Return the redacted error message of a task."""
    return redact(" ".join(str(result.get("msg", "unknown error")).split()))[0]


def _index(parts: list[Part], redacted: dict[str, list[str]]) -> Iterator[str]:
    secrets = {name: ", ".join(sorted(set(names))) for name, names in redacted.items() if names}
    sections = {
        "Missing files:": {part.name: part.what for part in parts if part.text is None},
        f"Secrets recognized by name and replaced with {PLACEHOLDER}:": secrets,
        "Included files:": {part.name: part.what for part in parts if part.text is not None},
    }
    width = max(len(part.name) for part in parts)
    for title, lines in sections.items():
        yield from (title, *([f"  {name:{width}}  {what}" for name, what in lines.items()] or ["  none"]), "")


def _packed(texts: dict[str, str]) -> str:
    now = time.time()
    folder = time.strftime("ovn-support-%Y-%m-%d-%H%M%S", time.localtime(now))
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for name, text in texts.items():
            content = text.encode(errors="replace")
            entry = tarfile.TarInfo(f"{folder}/{name}")
            entry.size, entry.mtime, entry.mode = len(content), int(now), 0o600
            archive.addfile(entry, io.BytesIO(content))
    return base64.b64encode(packed.getvalue()).decode()
