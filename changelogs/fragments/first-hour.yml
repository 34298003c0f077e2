# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - demo - ``make demo`` writes an inventory to edit, keeps the edits when it runs again, and prints the commands that preview, apply and
    undo a change.
  - documentation - with netplan and NetworkManager, a scheduled reboot undoes a mistake in the bridge for a host's only interface. New
    recipes cover the routed addresses of a rented server, and any hypervisor that uses Linux bridges.
