# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Edit, reboot and damage a site that uses RAFT, TLS, ACLs, forwards, BGP, metrics, backups and pruning together."""

from __future__ import annotations

import os

import pytest
from generator import choose
from steps import BASELINE, Lifecycle


def test_the_playbooks_agree_with_the_packets(capsys: pytest.CaptureFixture[str]) -> None:
    site = Lifecycle()
    if BASELINE:
        site.update()
    site.require_healthy()
    seed, steps = choose(os.environ, site.model)
    with capsys.disabled():
        print(f"OVN_TEST_SEED={seed}")
        for number, step in enumerate(steps, 1):
            print(f"Step {number} of {len(steps)}: {step}")
            kind, *arguments = step.split(":")
            try:
                getattr(site, kind)(*arguments)
            except BaseException:
                print(f"FAILED step {number} of seed {seed}. Replay it with LIFECYCLE_STEPS={','.join(steps[:number])}")
                raise
        print(f"Faults: {', '.join(f'{int(count)} {name}' for name, count in site.counts.items()) or 'none'}")
