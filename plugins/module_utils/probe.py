# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run read-only commands for checks that can only produce a warning."""

from __future__ import annotations

from .system.commands import command_output

__all__ = ["command_output"]
