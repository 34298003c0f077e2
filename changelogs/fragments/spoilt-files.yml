# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - central role, cluster_info - a member whose log takes back committed entries joins anew; no server starts with such a file.
    The result ``has_gap`` is ``spoilt`` now.
