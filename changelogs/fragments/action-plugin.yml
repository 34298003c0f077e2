# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
major_changes:
  - northbound modules - a task whose connection is local runs in Ansible's own process, and the items of a loop share one
    connection to the database. A hundred items take about two seconds instead of thirty.
