# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - Networks are stored in format 9, which earlier releases refuse to change. Run ``site`` after the update. If it lists changes of
    traffic, confirm them with ``-e ovn_accept_format=9``, or ``OVN_ACCEPT_FORMAT=9`` for a module. The list has only the changes since
    the release that wrote each network, and one confirmation covers them all.
