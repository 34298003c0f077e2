# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - explain playbook - do not report that a chassis outside the traced path cannot be inspected.
