# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of PREVIOUS in module_utils/arguments.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  return_previous:
    description:
      - Whether the result has the way back, in C(previous).
    type: bool
    default: false
"""
