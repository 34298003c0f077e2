# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the parts of a long test target one after another, and record each result with its commit.

A failed part does not stop the others. Parts that have passed on the current commit are skipped, so an interrupted run resumes.
A committed file lists the parts with their last passes. A journal outside Git also has the failed and unfinished runs.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import math
import os
import re
import signal
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import asdict, dataclass
from datetime import datetime, timezone
from pathlib import Path

SKIPPED = 77


@dataclass(frozen=True)
class Record:
    """One run of a part."""

    part: str
    commit: str
    result: str
    started: float
    seconds: float = 0


def current_commit(listing: Path) -> str:
    """Return the last commit, with a digest of any uncommitted changes. Changes to the list of parts do not count."""

    def git(*arguments: str) -> bytes:
        return subprocess.check_output(["git", *arguments, "--", ".", f":!{listing}"])

    changes = git("diff", "--binary", "HEAD")
    for name in git("ls-files", "-z", "--others", "--exclude-standard").split(b"\0"):
        if os.path.isfile(name):
            changes += name + Path(os.fsdecode(name)).read_bytes()
    commit = git("rev-list", "--max-count=1", "HEAD").decode()[:8]
    return f"{commit}+{hashlib.sha256(changes).hexdigest()[:6]}" if changes else commit


def read(listing: Path, journal: Path) -> list[Record]:
    """Return the target's records, oldest first. A line of the journal that a power failure cut short is ignored."""
    records = []
    pattern = rf"^{journal.stem}:(\S+) +(\S+) (\S+)(?: +(\d+) min)?$"
    for part, commit, started, minutes in re.findall(pattern, listing.read_text(encoding="utf-8"), re.MULTILINE):
        records.append(Record(part, commit, "passed", datetime.fromisoformat(started).timestamp(), int(minutes or 0) * 60))
    for line in journal.read_text(encoding="utf-8").splitlines() if journal.exists() else ():
        with suppress(ValueError):
            records.append(Record(**json.loads(line)))
    return sorted(records, key=lambda record: record.started)


def record_pass(listing: Path, name: str, record: Record) -> None:
    """Rewrite the line of the part TARGET:PART. A run with another Debian suite has no line."""
    started = datetime.fromtimestamp(record.started, timezone.utc).isoformat(timespec="minutes")
    line = f"{name:<24} {record.commit} {started} {math.ceil(record.seconds / 60):>3} min"
    text = re.sub(rf"(?m)^{re.escape(name)}( .*)?$", line, listing.read_text(encoding="utf-8"))
    listing.write_text(text, encoding="utf-8")


def append(path: Path, record: Record) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("a", encoding="utf-8") as file:
        file.write("\n" + json.dumps(asdict(record)))


def pending(parts: list[str], records: list[Record], commit: str) -> list[str]:
    """Return the parts that have not passed on this commit, beginning with those that passed longest ago or never.

    Parts that failed on this commit come last, so that they do not delay a resumed run.
    """
    results = {record.part: record.result for record in records if record.commit == commit}
    last_passed = {record.part: record.started for record in records if record.result == "passed"}
    remaining = [part for part in parts if results.get(part) != "passed"]
    return sorted(remaining, key=lambda part: (results.get(part) == "failed", last_passed.get(part, 0)))


def terminate_session(leader: int) -> None:
    """Stop the processes of a part. Its background commands ignore SIGINT, and some have their own process groups."""
    for pid in map(int, filter(str.isdecimal, os.listdir("/proc"))):
        with suppress(ProcessLookupError):
            if os.getsid(pid) == leader:
                os.kill(pid, signal.SIGTERM)


def run_part(program: str, part: str, listing: Path, journal: Path) -> bool:
    """Run a part, record its result, and return whether it did not fail."""
    name, commit, started = f"{journal.stem}:{part}", current_commit(listing), time.time()
    append(journal, Record(part, commit, "unfinished", started))
    with subprocess.Popen([program, f"part-{name}"], stdin=subprocess.DEVNULL, start_new_session=True) as process:
        try:
            status = process.wait()
        except KeyboardInterrupt:
            terminate_session(process.pid)
            raise
    result = {0: "passed", SKIPPED: "skipped"}.get(status, "failed")
    record = Record(part, commit if commit == current_commit(listing) else "several", result, started, time.time() - started)
    append(journal, record)
    if result == "passed":
        record_pass(listing, name, record)
    return result != "failed"


def table(parts: list[str], records: list[Record]) -> str:
    """Return the latest result of each part. Earlier failures on the same commit stay visible."""
    lines = [f"{'Part':<20} {'Commit':<16} {'Minutes':>7}  Result"]
    for part in parts:
        *earlier, last = [record for record in records if record.part == part] or [Record(part, "-", "not run", 0)]
        failures = sum((record.commit, record.result) == (last.commit, "failed") for record in earlier)
        note = f" (earlier failures: {failures})" if failures else ""
        minutes = f"{last.seconds / 60:.0f}" if last.seconds else "-"
        lines.append(f"{part:<20} {last.commit:<16} {minutes:>7}  {last.result}{note}")
    return "\n".join(lines)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("listing", type=Path, help="the committed list of parts, relative to the working directory")
    parser.add_argument("journal", type=Path, help="the file TARGET.jsonl")
    parser.add_argument("program", help="the program that runs a part, given the argument part-TARGET:PART")
    parser.add_argument("--only", default="", help="run these parts, even if they have passed; PART@SUITE selects a Debian suite")
    options = parser.parse_args()
    listing, journal = options.listing, options.journal
    parts = re.findall(rf"^{journal.stem}:(\S+)", listing.read_text(encoding="utf-8"), re.MULTILINE)
    selected = options.only.replace(",", " ").split()
    if unknown := [part for part in selected if part.partition("@")[0] not in parts]:
        parser.error(f"there is no part {unknown[0]}. The parts are: {', '.join(parts)}")
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    status = 0
    try:
        for part in selected or pending(parts, read(listing, journal), current_commit(listing)):
            print(f"\nPart {part}", flush=True)
            if not run_part(options.program, part, listing, journal):
                status = 1
    except KeyboardInterrupt:
        print("\nInterrupted. Run the same command to continue.")
        status = 130
    print(f"\n{table(list(dict.fromkeys(parts + selected)), read(listing, journal))}")
    return status


if __name__ == "__main__":
    sys.exit(main())
