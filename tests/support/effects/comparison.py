# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record the effects of a release, and list how another release differs from them."""

from __future__ import annotations

import json
import lzma
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

from . import inputs
from .differences import changed_lines, changed_status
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
        return cls(commit, inputs.version_of(tree))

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
        lines = differences(self.outcomes[case.name], outcome, case.status)
        return inputs.unaccepted(self.version, (f"{case.name}: {line}" for line in lines))


def differences(old: Outcome, new: Outcome, expected_status: int = 0) -> Iterator[str]:
    """Yield one line for each difference. The effects of runs with different exit statuses are not comparable."""
    yield from changed_status(old.status, new.status, expected_status)
    if old.status == new.status:
        yield from changed_lines(old.observations, new.observations)
