# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of APPEND in module_utils/arguments.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  append:
    description:
      - Whether to add the items of list options, such as ports or addresses, to the existing items instead of replacing them.
      - By default, existing items that the task does not list are removed.
      - Tasks that run at the same time can safely append to the same list.
    type: bool
    default: false
"""
