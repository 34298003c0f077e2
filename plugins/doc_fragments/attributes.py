# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a module supports, for the table of attributes in its documentation."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options: {}
attributes:
  check_mode:
    description: Can run in check mode (dry run) and predict changes without applying them.
    support: full
    details:
      - Check mode runs the same code as a real run but skips the write, so it returns the same result and diff.
      - If a task for a single northbound row or resource references an object that does not exist yet, check mode assumes that an earlier
        task creates the object, and prints a warning.
  diff_mode:
    description: Shows the before and after values of each change in diff mode.
    support: full
    details:
      - The C(plan) summary is returned with or without diff mode.
  idempotent:
    description: Running the module again with the same options makes no further changes.
    support: full
  platform:
    description: The operating systems that the module supports.
    platforms: posix
    support: full
"""

    # Not the name of another fragment: Ansible would take that one.
    NORTHBOUND_GROUP = r"""
options: {}
attributes:
  action:
    description: Has an action plugin that runs the task inside the Ansible process on the controller when possible.
    support: full
    details:
      - A task with a local connection runs without starting a separate module process. All items of a loop then share one database
        connection.
      - The task runs as an ordinary module, with the same result, if it uses a remote connection, C(async) or C(become) with a different
        user, or if the controller lacks a required library.
  async:
    description: Supports the C(async) keyword.
    support: full
  action_group:
    description: Use C(group/overlay.ovn.northbound) in C(module_defaults) to set the connection options once.
    support: full
    membership:
      - overlay.ovn.northbound
      - overlay.ovn.ovn
"""

    OPEN_VSWITCH_GROUP = r"""
options: {}
attributes:
  action_group:
    description: Use C(group/overlay.ovn.open_vswitch) in C(module_defaults) to set the connection options once.
    support: full
    membership:
      - overlay.ovn.open_vswitch
      - overlay.ovn.ovn
"""

    CENTRAL_GROUP = r"""
options: {}
attributes:
  action_group:
    description: Use C(group/overlay.ovn.central) in C(module_defaults) to set the database, socket and schema directories once.
    support: full
    membership:
      - overlay.ovn.central
      - overlay.ovn.ovn
"""

    SOUTHBOUND_GROUP = r"""
options: {}
attributes:
  action_group:
    description: Use C(group/overlay.ovn.southbound) in C(module_defaults) to set the connection options once.
    support: full
    membership:
      - overlay.ovn.southbound
      - overlay.ovn.ovn
"""

    PKI_GROUP = r"""
options: {}
attributes:
  action_group:
    description: Use C(group/overlay.ovn.pki) in C(module_defaults) to set the options that all PKI modules share.
    support: full
    membership:
      - overlay.ovn.pki
      - overlay.ovn.ovn
"""

    # In place of the first: these modules only read.
    INFO = r"""
options: {}
attributes:
  check_mode:
    description: Can run in check mode (dry run) and predict changes without applying them.
    support: full
    details:
      - The module is read-only, so it behaves the same in check mode.
  diff_mode:
    description: Shows the before and after values of each change in diff mode.
    support: N/A
    details:
      - The module is read-only, so it returns no diff.
  idempotent:
    description: Running the module again with the same options makes no further changes.
    support: full
  platform:
    description: The operating systems that the module supports.
    platforms: posix
    support: full
"""
