# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - In AWX jobs, long summaries, diffs, reports and errors are printed as several events, because AWX truncates each event to 1,024 characters.
    The summary begins with deletions and restarts.
