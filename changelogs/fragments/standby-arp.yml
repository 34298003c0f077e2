# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
known_issues:
  - >-
    With OVN 24.03.6, 24.03.7, 24.09.3, 25.03.0 to 25.03.2 (Debian 13) and 25.09.0 to 25.09.2, a standby gateway can attract and drop the
    inbound traffic of a quiet network, sometimes for over 30 seconds. With ``shared_switch``, so can another network's gateway. Release
    1.0.0 is also affected. ``site`` now warns about this, but ``status`` does not report it. The guide to uplinks has a workaround.
