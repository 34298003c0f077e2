# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A change of a document that is judged by itself: what is wrong with it whatever a database holds that cannot be asked."""

from __future__ import annotations

from dataclasses import replace

from ...errors import InvalidInput
from ...network.base.uses import Address
from ...network.document.compiler import DocumentChange, compile_change
from ...network.document.kinds import KINDS
from ...network.state.document import Observed
from ...network.state.known import Known


class Given(Known):
    """What a change speaks of, and nothing else. C(elsewhere) are the entries that were looked for and may be in the database."""

    def __init__(self, change: DocumentChange):
        super().__init__(whole=True)
        entries = (*change.present, *change.absent, *change.unused)
        self.given = {(kind, KINDS[kind].identity(options)) for kind, options, _path in entries}
        self.elsewhere: set[Address] = set()

    def has_entry(self, address: Address) -> bool:
        if address not in self.given:
            self.elsewhere.add(address)
        return True


def judge_alone(change: DocumentChange, *, is_new: bool = False) -> None:
    """Raises InvalidInput with every fault of a change that rests on nothing but itself. With `is_new`, none of it is deployed yet."""
    known = Given(change)
    try:
        compile_change(replace(change, is_blind=not is_new), [], Observed(), known)
    except InvalidInput:
        if not known.elsewhere:
            raise
