# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    The new playbook ``overlay.ovn.validate`` checks an inventory without root, hosts or OVN, and reports all independent errors. If the
    controller has OVN, it also evaluates ``ovn_expectations`` on temporary databases.
  - >-
    The collection includes a Molecule scenario, ``extensions/molecule/default``, that deploys your own inventory or wrapper role to
    isolated Podman containers.
