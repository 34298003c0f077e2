# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - site playbook - manual changes to IPsec, interconnection, LXD and external ports change the plan ID, and an unchanged site skips their roles.
minor_changes:
  - status playbook - add the checks ``external-port-drift``, ``lxd-connection`` and ``lxd-restart``.
