# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Name NICs in a line of the list."""

from __future__ import annotations

from collections.abc import Iterable

from ...errors import first_few
from ..state.nic import Nic

MOST_NAMED = 10


def nic_names(nics: Iterable[Nic]) -> str:
    """Return the instance and device of the first NICs, each once."""
    return first_few(sorted({f"{nic.instance} {nic.device}" for nic in nics}), MOST_NAMED)
