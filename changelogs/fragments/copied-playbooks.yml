# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    Copied playbooks - a copy of an earlier release's ``site.yml`` or other playbook can fail, because it depends on private variables and
    plugins. Replace the copy with an import, such as ``import_playbook: overlay.ovn.site``, and put your own plays before or after it.
