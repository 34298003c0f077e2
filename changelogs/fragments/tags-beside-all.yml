# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - site - a run with ``--tags all,networks`` and the like is a whole one. It left NICs in their former networks, and uplinks that go.
