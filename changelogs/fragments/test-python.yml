# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    The Make targets that test the collection now need Python 3.15 as ``python3``, and use ansible-core 2.22. The requirements of
    controllers, hosts and ``make demo`` are unchanged.
