# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the parts of a long test target two at a time, and record each result with its commit and log.

A failed part does not stop the others. If it ran beside another, it is repeated alone at the end, with the same seed.
Parts that have passed on the current commit are skipped, so an interrupted run resumes.
A committed file lists the parts with their last passes. A journal outside Git also has the failed and unfinished runs.
"""

from __future__ import annotations

import argparse
import fcntl
import hashlib
import json
import math
import os
import re
import secrets
import signal
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime, timezone
from pathlib import Path

SKIPPED = 77
LAB_VARIABLES = ("LAB_NAME", "LAB_STATE", "KERNEL_STATE")
FAILURE_LINES = 40


@dataclass(frozen=True)
class Part:
    """A part to run. Its line in the listing identifies its lab, so that a resumed run deletes what an interrupted one left."""

    name: str
    line: int
    flags: tuple[str, ...]
    # The seed of an earlier failure on this commit.
    failed_seed: str = ""

    @property
    def runs_alone(self) -> bool:
        return "alone" in self.flags or bool(self.failed_seed)


@dataclass(frozen=True)
class Record:
    """One run of a part. `beside` names the parts that ran at the same time."""

    part: str
    commit: str
    result: str
    started: float
    seconds: float = 0
    seed: str = ""
    log: str = ""
    beside: list[str] = field(default_factory=list)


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


def listed_parts(listing: Path, target: str) -> dict[str, Part]:
    """Return the target's parts by name."""
    parts = {}
    for number, line in enumerate(listing.read_text(encoding="utf-8").splitlines(), 1):
        if line.startswith(f"{target}:"):
            name, *words = line.removeprefix(f"{target}:").split()
            parts[name] = Part(name, number, tuple(word for word in words if word in ("alone", "last")))
    return parts


def read(listing: Path, journal: Path) -> list[Record]:
    """Return the target's records, oldest first. A line of the journal that a power failure cut short is ignored."""
    records = []
    pattern = rf"^{journal.stem}:(\S+) +(\S+) (\d\S+)(?: +(\d+) min)?"
    for part, commit, started, minutes in re.findall(pattern, listing.read_text(encoding="utf-8"), re.MULTILINE):
        records.append(Record(part, commit, "passed", datetime.fromisoformat(started).timestamp(), int(minutes or 0) * 60))
    for line in journal.read_text(encoding="utf-8").splitlines() if journal.exists() else ():
        with suppress(ValueError):
            records.append(Record(**json.loads(line)))
    return sorted(records, key=lambda record: record.started)


def record_pass(listing: Path, target: str, part: Part, record: Record) -> None:
    """Rewrite the part's line. A run with another Debian suite has no line."""
    name = f"{target}:{part.name}"
    started = datetime.fromtimestamp(record.started, timezone.utc).isoformat(timespec="minutes")
    line = " ".join([f"{name:<24} {record.commit} {started} {math.ceil(record.seconds / 60):>3} min", *part.flags])
    text = re.sub(rf"(?m)^{re.escape(name)}( .*)?$", line, listing.read_text(encoding="utf-8"))
    listing.write_text(text, encoding="utf-8")


def append(path: Path, record: Record) -> None:
    with path.open("a", encoding="utf-8") as file:
        file.write("\n" + json.dumps(asdict(record)))


def pending(parts: list[Part], records: list[Record], commit: str) -> list[Part]:
    """Return the parts that have not passed on this commit, beginning with those that passed longest ago or never."""
    results = {record.part: record.result for record in records if record.commit == commit}
    last_passed = {record.part: record.started for record in records if record.result == "passed"}
    remaining = [part for part in parts if results.get(part.name) != "passed"]
    return sorted(remaining, key=lambda part: last_passed.get(part.name, 0))


def schedule(parts: list[Part], records: list[Record], commit: str) -> list[Part]:
    """Return the parts in the order of their start.

    Those that run alone come before the others, so that they need not wait for one. Those that failed on this commit come at the end,
    so that they do not delay a resumed run.
    """
    finished = {record.part: record for record in records if record.commit == commit and record.result != "unfinished"}
    seeds = {name: record.seed for name, record in finished.items() if record.result == "failed"}
    parts = [replace(part, failed_seed=seeds.get(part.name, "")) for part in parts]
    return sorted(parts, key=lambda part: (bool(part.failed_seed), "last" in part.flags, not part.runs_alone))


def terminate_session(leader: int) -> None:
    """Stop the processes of a part. Its background commands ignore SIGINT, and some have their own process groups."""
    for pid in map(int, filter(str.isdecimal, os.listdir("/proc"))):
        with suppress(ProcessLookupError):
            if os.getsid(pid) == leader:
                os.kill(pid, signal.SIGTERM)


@dataclass
class Runner:
    """Starts parts, and writes their results. Only this process writes the listing and the journal."""

    program: str
    listing: Path
    journal: Path
    jobs: int
    running: dict[subprocess.Popen[bytes], tuple[Part, Record]] = field(default_factory=dict)

    def run(self, parts: list[Part]) -> bool:
        """Run the parts and the repetitions, and return whether none remains failed."""
        queue, results = list(parts), {}
        try:
            while queue or self.running:
                if queue and self._has_room(queue[0]):
                    self._start(queue.pop(0))
                    continue
                part, record = self._wait()
                results[part.name] = record.result
                if record.result == "failed" and record.beside:
                    queue.append(replace(part, failed_seed=record.seed))
        finally:
            for process in self.running:
                terminate_session(process.pid)
            for process in self.running:
                process.wait()
        return "failed" not in results.values()

    def _has_room(self, part: Part) -> bool:
        others = [other for other, _record in self.running.values()]
        if others and any(each.runs_alone for each in (part, *others)):
            return False
        return len(others) < self.jobs

    def _start(self, part: Part) -> None:
        target, started = self.journal.stem, time.time()
        seed = os.environ.get("OVN_TEST_SEED") or part.failed_seed or str(1 + secrets.randbelow(10**9))
        log = self._new_log(part)
        others = [record for _other, record in self.running.values()]
        beside = [other.part for other in others]
        record = Record(part.name, current_commit(self.listing), "unfinished", started, seed=seed, log=str(log), beside=beside)
        for other in others:
            other.beside.append(part.name)
        append(self.journal, record)
        print(f"{time.strftime('%H:%M')} {part.name}: {'repeating alone' if part.failed_seed else 'started'}, log {log}", flush=True)
        lab = {name: f"{os.environ[name]}-{part.line}" for name in LAB_VARIABLES if name in os.environ}
        with log.open("ab") as output:
            process = subprocess.Popen(
                [self.program, f"part-{target}:{part.name}"],
                env={**os.environ, **lab, "OVN_TEST_SEED": seed, "PART_LOG": str(log)},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )
        self.running[process] = part, record

    def _new_log(self, part: Part) -> Path:
        directory = self.journal.resolve().with_suffix("")
        directory.mkdir(exist_ok=True)
        numbers = [int(log.suffixes[-2][1:]) for log in directory.glob(f"{part.name}.[0-9]*.log")]
        return directory / f"{part.name}.{max(numbers, default=0) + 1}.log"

    def _wait(self) -> tuple[Part, Record]:
        """Wait until a part ends, and record its result."""
        while not (ended := [process for process in self.running if process.poll() is not None]):
            time.sleep(0.1)
        part, record = self.running.pop(ended[0])
        result = {0: "passed", SKIPPED: "skipped"}.get(ended[0].returncode, "failed")
        commit = record.commit if record.commit == current_commit(self.listing) else "several"
        record = replace(record, commit=commit, result=result, seconds=time.time() - record.started)
        append(self.journal, record)
        print(f"{time.strftime('%H:%M')} {part.name}: {result}", flush=True)
        if result == "passed":
            record_pass(self.listing, self.journal.stem, part, record)
        else:
            lines = Path(record.log).read_text(encoding="utf-8", errors="replace").splitlines()
            print("".join(f"    {line}\n" for line in lines[-FAILURE_LINES:]), end="", flush=True)
        return part, record


def describe(record: Record) -> str:
    company = f"beside {', '.join(record.beside)}" if record.beside else "alone"
    return f"{record.part} {record.result} {company}: {record.log}"


def report(parts: list[str], records: list[Record]) -> str:
    """Return a table with the latest result of each part, and the logs of the parts that failed on that result's commit."""
    lines = [f"{'Part':<20} {'Commit':<16} {'Minutes':>7}  Result"]
    attempts = []
    for part in parts:
        *earlier, last = [record for record in records if record.part == part] or [Record(part, "-", "not run", 0)]
        failures = [record for record in earlier if (record.commit, record.result) == (last.commit, "failed")]
        note = f" (earlier failures: {len(failures)})" if failures else ""
        minutes = f"{last.seconds / 60:.0f}" if last.seconds else "-"
        lines.append(f"{part:<20} {last.commit:<16} {minutes:>7}  {last.result}{note}")
        if failures or last.result == "failed":
            attempts += [*failures, last]
    if attempts:
        lines += ["", "Explain each failure, even if the part passed later. A real fault can look like load."]
        lines += [f"  {describe(record)}" for record in attempts]
    return "\n".join(lines)


def parse_arguments() -> tuple[argparse.Namespace, list[Part]]:
    """Return the options, and the parts that --only selects."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("listing", type=Path, help="the committed list of parts, relative to the working directory")
    parser.add_argument("journal", type=Path, help="the file TARGET.jsonl; the logs go to the directory TARGET beside it")
    parser.add_argument("program", help="the program that runs a part, given the argument part-TARGET:PART")
    parser.add_argument("--only", default="", help="run these parts, even if they have passed; PART@SUITE selects a Debian suite")
    parser.add_argument("--jobs", type=int, default=2, help="how many parts run at a time")
    options = parser.parse_args()
    if options.jobs < 1:
        parser.error(f"--jobs must be at least 1, not {options.jobs}")
    listed = listed_parts(options.listing, options.journal.stem)
    selected = []
    for name in dict.fromkeys(options.only.replace(",", " ").split()):
        if not (part := listed.get(name.partition("@")[0])):
            parser.error(f"there is no part {name}. The parts are: {', '.join(listed)}")
        selected.append(replace(part, name=name))
    return options, selected


def run_target(options: argparse.Namespace, selected: list[Part]) -> int:
    """Run the selected or pending parts, print the report, and return the exit status."""
    listing, journal = options.listing, options.journal
    listed = list(listed_parts(listing, journal.stem).values())
    records, commit = read(listing, journal), current_commit(listing)
    parts = schedule(selected or pending(listed, records, commit), records, commit)
    try:
        status = 0 if Runner(options.program, listing, journal, options.jobs).run(parts) else 1
    except KeyboardInterrupt:
        print("\nInterrupted. Run the same command to continue.")
        status = 130
    names = list(dict.fromkeys(part.name for part in listed + selected))
    print(f"\n{report(names, read(listing, journal))}")
    return status


def main() -> int:
    options, selected = parse_arguments()
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    options.journal.parent.mkdir(parents=True, exist_ok=True)
    # A second runner would write the same listing, and no part would run alone.
    with options.journal.with_name("lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit("Other parts are running in this checkout. Wait for them, or interrupt them.")
        return run_target(options, selected)


if __name__ == "__main__":
    sys.exit(main())
