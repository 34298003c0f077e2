# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record what the public filters of a release return for the calls in tests/unit/compat/filters.yml.

    .venv/bin/python -m tests.tools.record_filters COMMIT

Only calls without a recording are added, so the results of earlier releases are never replaced.
"""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from ..support.filter_calls import RESULTS, ROOT, results_of


def main(commit: str) -> None:
    with TemporaryDirectory() as work:
        source = Path(work, "ansible_collections/overlay/ovn")
        source.mkdir(parents=True)
        subprocess.run(["tar", "-xC", source], input=subprocess.check_output(["git", "-C", ROOT, "archive", commit]), check=True)
        results = {call: {"release": commit, "result": result} for call, result in results_of(Path(work)).items()}
    results.update(json.loads(RESULTS.read_text()))
    RESULTS.write_text("{\n" + ",\n".join(f"{json.dumps(call)}: {json.dumps(each)}" for call, each in results.items()) + "\n}\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
