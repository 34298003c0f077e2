# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    Copied playbooks - a copy of an earlier release's ``site.yml`` can fail, because it depends on private variables. Replace the copy with
    ``import_playbook: overlay.ovn.site``, and put your own plays before or after it.
