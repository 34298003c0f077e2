# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - site playbook - a new gateway whose uplink has no carrier no longer takes over working networks. The host fails and is not added, as
    after a failed tunnel test. ``-e ovn_evacuate_force=true`` adds it anyway.
