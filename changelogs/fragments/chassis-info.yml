# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - chassis_info - the new module shows a chassis' settings, bridges, tunnels with their BFD state, ports and registration, and what differs
    from the settings it should have.
