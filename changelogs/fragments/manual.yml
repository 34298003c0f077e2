# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - The manual has new pages about layouts, untrusted guests, the vulnerabilities of Debian's OVN packages, and removed variables.
    Its reference lists every health check with its remedy, every playbook variable, and the porting notes.
