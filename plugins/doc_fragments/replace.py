# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of REPLACE in module_utils/arguments.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  replace:
    description:
      - Whether dictionary options, such as C(external_ids), replace the stored dictionary instead of being merged into it.
      - With V(false), the listed keys are set, keys with a null value are removed, and all other keys are kept.
      - With V(true), all unlisted keys are removed, except for the C(overlay_*) keys that this collection maintains.
      - If the task omits a dictionary option, the stored dictionary is never changed.
    type: bool
    default: false
"""
