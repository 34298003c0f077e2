# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of STATE in module_utils/arguments.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  state:
    description:
      - V(present) creates the object if it does not exist, and updates it if it differs from the task.
      - V(absent) deletes the object and its child rows in the database.
    type: str
    choices:
      - present
      - absent
    default: present
"""
