# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - awx.yml - the new playbook makes a job template of AWX for each playbook, with all that these need, and a
    workflow that asks before it changes. C(docs/awx.json) has its types of credentials and surveys, to paste.
