# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks_info - ``document_only`` returns the document without comparing rows.
  - site - each host costs the controller a quarter less, and instances in ``ovn_extra`` are added once for all hosts.
