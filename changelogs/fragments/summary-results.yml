# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - The summary of a playbook shows the addresses of new NICs. It names added and changed files, units and interfaces with generated names
    only with ``--diff``.
bugfixes:
  - site and teardown playbooks - a role variable of the wrong type causes a short error instead of one that contains the role's whole
    argument specification. The ``site`` playbook reports it before any change.
  - validate playbook - AWX shows every error of a long report.
  - validate playbook - an instance on an unknown host no longer causes false errors in the forwards and load balancers that name it.
  - Errors suggest ``netns`` for a NIC's ``namespace``, and ``$NAME`` for an ACL rule that names an address set without the dollar sign.
