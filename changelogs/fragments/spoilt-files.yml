# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - central role, cluster_info - a member whose log takes back committed entries joins anew; no server starts with such a file.
    The result ``has_gap`` is ``spoilt`` now.
  - central role, cluster_info - a member that came up while it was looked at was not waited for, which ended rolling restarts.
  - package_facts - ``rpm`` is not asked on hosts whose packages are those of ``dpkg``.
  - central_recover - a server that was left alone a moment ago, and still names a leader, is recovered too.
  - cluster_info - a member that has not restarted since it joined tells that it has lost the server through which it joined.
