# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Documentation for the PREVIOUS argument spec in module_utils/arguments.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  return_previous:
    description:
      - Whether to return the configuration from before the change in the C(previous) return value. A later task can apply that value to
        undo the change.
    type: bool
    default: false
"""
