# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - central and pki roles - a deployment starts fewer modules and prints fewer tasks.
  - central role - a dry run lists the restarts that new options cause, the old and new RBAC role of a listener, and the packages, files and
    services of a host without OVN.
bugfixes:
  - central role - changing ``ansible_managed`` no longer restarts the databases. A file gets the new comment when its content next changes.
