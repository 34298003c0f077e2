# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - lxd role - the ``site`` playbook provides OVN to LXD and Incus on the hosts in the group ``ovn_lxd``.
  - import_lxd playbook - convert the OVN networks of a running LXD or Incus to inventory variables, and prepare their takeover.
