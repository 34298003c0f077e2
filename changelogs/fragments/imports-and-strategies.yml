# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - site and instances playbooks - a ``when`` on the import can exclude single hosts again. The summary names them.
  - playbooks - a configured Mitogen or ``debug`` strategy applies again, so hosts behind ``mitogen_via`` are reachable.
    ``mitogen_free`` and ``mitogen_host_pinned`` run as ``mitogen_linear``.
minor_changes:
  - site playbook - the task names no longer list roles. The loop labels show which roles run.
