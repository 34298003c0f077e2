# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    Molecule scenario - it includes tests for pytest-testinfra, which address the hosts, instances and upstream router by name, and cannot
    connect to real hosts. To use them in an existing copy, add the directory ``tests``, and end ``converge.yml`` with an import of
    ``overlay.ovn.lab.prepare_tests``.
  - The guide "What you can rely on" names the parts that most sites need, how each feature is tested, and what stays compatible.
  - The descriptions of internal modules, filters and role entry points begin with ``(internal)``. Their names keep working.
  - The example inventory turns on ``ovn_uplink_failover``, and has an instance with an ACL as the target of its forward.
  - For each version tag, a GitHub workflow attaches the tarball to a release and publishes the HTML manual.
