# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - site playbook - with ansible-core 2.21 and later, ``ovn_serial`` no longer skips hosts while reporting success. If you used it with
    release 0.3.0, run ``site`` again to apply what was skipped.
  - site playbook - ``ovn_serial`` also takes effect in the inventory.
  - site playbook - fail if ``ovn_central_group`` or ``ovn_chassis_group`` is set in the inventory, and the plays would skip hosts as a result.
  - site, instances and upgrade playbooks - fail if planned work did not run.
  - playbooks - always use the ``linear`` strategy. With ``free`` or ``host_pinned``, several database servers could restart at once.
  - playbooks - every playbook can be imported with a ``when`` condition that is false.
  - playbooks - a template in the argument of one playbook, such as ``ovn_central_backup_name``, no longer stops the other playbooks.
minor_changes:
  - The collection no longer installs an import hook or changes the garbage collection settings of Ansible's main process.
breaking_changes:
  - central, interconnect, lxd and pki roles - if your own play uses the ``free`` or ``host_pinned`` strategy, set its ``strategy`` to
    ``linear``. The roles now fail instead of restarting or changing cluster members, or creating CAs, on several hosts at once.
  - site playbook - to leave out hosts, use ``--limit`` instead of a ``when`` condition on the import. A skipped host now fails the run.
