# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    Forwards and load balancers no longer fail with a false report of concurrent changes when a manually edited ``Load_Balancer`` row
    still claims their listen address. A warning names the row.
