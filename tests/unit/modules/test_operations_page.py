# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guide "Downtime of each change" agrees with the day2 scenario. A comment in each section lists the IDs of its operations."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

yaml = pytest.importorskip("yaml")

ROOT = Path(__file__).parents[3]
OPERATIONS = yaml.safe_load((ROOT / "molecule/day2/tests/operations.yml").read_text())
GUIDE = (ROOT / "docs/docsite/rst/guide_downtime.rst").read_text()
SECTIONS = re.findall(r"^\.\. operations: (.+)\n\n((?:.+\n)+)", GUIDE, re.MULTILINE)


def test_each_operation_is_documented_once() -> None:
    documented = [each for ids, _text in SECTIONS for each in ids.split()]
    assert sorted(documented) == sorted(each["id"] for each in OPERATIONS)
    assert len(set(documented)) == len(documented)
    assert GUIDE.count(":Downtime:") == len(SECTIONS), "a section states a downtime but lists no operation"


@pytest.mark.parametrize(("ids", "text"), SECTIONS, ids=[ids.split()[0] for ids, _text in SECTIONS])
def test_section_matches_its_operations(ids: str, text: str) -> None:
    fields = dict(re.findall(r"^:([\w ,]+): (.+)", re.sub(r"\n +", " ", text), re.MULTILINE))
    operations = [each for each in OPERATIONS if each["id"] in ids.split()]
    limits = {str(seconds) for each in operations for seconds in each.get("loss", {}).values()}
    assert set(re.findall(r"(\d+) s\b", fields["Downtime"])) == limits
    subject, procedure = next(iter(fields.items()))
    assert subject not in ("Downtime", "Restrictions"), "the first field names the change and gives its procedure"
    for operation in operations:
        if "refused" in operation:
            assert "fails" in fields["Restrictions"]
        for command in operation.get("plays", []):
            assert f"``{command.replace('.yml', '')}``" in procedure
