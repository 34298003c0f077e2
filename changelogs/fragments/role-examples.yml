# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - roles - add an example to the reference of each role, and a guide with a complete playbook.
bugfixes:
  - central role - report that a host is not in the central group, instead of claiming that it has no address.
