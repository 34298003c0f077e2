# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    quiet callback - ``stdout_callback = overlay.ovn.quiet`` prints only changes, warnings, failures and reports, the latter as plain text.
    The demo and the recommended ``ansible.cfg`` use it.
  - undo playbook - the preview lists the changed options, and shows the database rows only with ``--diff``.
  - >-
    summary - a host's line names instances, as in ``detach c1 eth0``, and lists their interfaces, files and units only with ``--diff``.
    The ``nics`` module returns ``changed_nics``.
  - site playbook - resources that the inventory created but no longer lists cause a warning. To keep them, use ``ovn_prune_ignore``.
