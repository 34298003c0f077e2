# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record the effects of a release, and list how another release differs from them."""

from __future__ import annotations

import json
import lzma
import re
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

import yaml

from . import inputs
from .site import Deployment, Outcome, deploy, run_case

RECORDING = inputs.DIRECTORY.with_name("data") / "effects.json.xz"
# The rows depend on the OVN release, so recordings always use the one of this Debian suite.
SUITE = "trixie"


@dataclass
class Baseline:
    """What a release deployed, by inventory, and what it then did, by case."""

    commit: str
    version: str
    deployments: dict[str, Deployment] = field(default_factory=dict)
    outcomes: dict[str, Outcome] = field(default_factory=dict)

    @classmethod
    def of(cls, commit: str, tree: Path) -> Baseline:
        version = yaml.safe_load((tree / "galaxy.yml").read_text())["version"]
        return cls(commit, version)

    def record(self, tree: Path, case: inputs.Case) -> Outcome:
        if case.inventory not in self.deployments:
            self.deployments[case.inventory] = deploy(tree, inputs.inventory(case.inventory, self.version))
        outcome = run_case(tree, self.deployments[case.inventory], case)
        self.outcomes[case.name] = replace(outcome, output="")
        return outcome

    def save(self, file: Path = RECORDING) -> None:
        file.write_bytes(lzma.compress(json.dumps(asdict(self)).encode()))

    @classmethod
    def load(cls, file: Path = RECORDING) -> Baseline:
        saved = json.loads(lzma.decompress(file.read_bytes()))
        saved["deployments"] = {name: Deployment(**each) for name, each in saved["deployments"].items()}
        saved["outcomes"] = {name: Outcome(**each) for name, each in saved["outcomes"].items()}
        return cls(**saved)

    def unaccepted(self, case: inputs.Case, outcome: Outcome) -> list[str]:
        """Return the differences from this release that accepted.yml does not list for a later one."""
        later = [entries for release, entries in inputs.load("accepted").items() if not inputs.includes(self.version, release)]
        patterns = [pattern for entries in later for entry in entries for pattern in entry["differences"]]
        lines = (f"{case.name}: {line}" for line in differences(self.outcomes[case.name], outcome, case.status))
        return [line for line in lines if not any(re.search(pattern, line) for pattern in patterns)]


def differences(old: Outcome, new: Outcome, expected_status: int = 0) -> Iterator[str]:
    """Yield one line for each difference. Two runs that both fail unexpectedly prove nothing, so that counts too."""
    if old.status != new.status:
        yield f"exit status {old.status} became {new.status}"
        return
    if new.status != expected_status:
        yield f"exit status {new.status} with both releases, instead of {expected_status}"
    for subject in sorted({*old.observations, *new.observations}):
        before, after = old.observations.get(subject, []), new.observations.get(subject, [])
        if subject not in old.observations:
            yield f"added {subject}: {', '.join(after)}"
        elif subject not in new.observations:
            yield f"removed {subject}: {', '.join(before)}"
        else:
            yield from (f"{subject} lost {each}" for each in before if each not in after)
            yield from (f"{subject} gained {each}" for each in after if each not in before)
