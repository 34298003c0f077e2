# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - site, instances and upgrade playbooks - fail if planned work did not run.
  - playbooks - every playbook can be imported with a ``when`` condition that is false.
  - playbooks - a template in the argument of one playbook, such as ``ovn_central_backup_name``, no longer stops the other playbooks.
  - site playbook - with ansible-core 2.21 and later, ``ovn_serial`` no longer skips hosts while reporting success.
minor_changes:
  - The collection no longer installs an import hook or changes the garbage collection settings of Ansible's main process.
breaking_changes:
  - central, interconnect, lxd and pki roles - if your own play uses the ``free`` or ``host_pinned`` strategy, set its ``strategy`` to
    ``linear``. The roles now fail instead of restarting or changing cluster members, or creating CAs, on several hosts at once.
  - site playbook - to leave out hosts, use ``--limit`` instead of a ``when`` condition on the import. A skipped host now fails the run.
  - site playbook - if you used ``ovn_serial`` with release 0.3.0 and ansible-core 2.21 or later, hosts may have been skipped. The next run
    applies what they missed, so preview it.
  - site playbook - ``ovn_serial`` now also takes effect in the inventory. Remove it there if you do not want batches.
  - site playbook - pass ``ovn_central_group`` and ``ovn_chassis_group`` with ``-e`` or in the ``vars`` of an import. If setting them in the
    inventory would skip hosts, the run now fails.
  - playbooks - a configured strategy, such as Mitogen's, no longer applies. The playbooks always use ``linear``, because ``free`` and
    ``host_pinned`` could restart several database servers at once.
