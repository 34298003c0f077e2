# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network, networks - chassis leave the gateways of a network by O(overlay.ovn.network#module:chassis_absent). So the way back of a change
    takes out those that joined by it.
  - playbooks - ``ovn_extra`` takes YAML, such as a survey gives, and adds its entries to the lists of the inventory.
  - The action group ``overlay.ovn.ovn`` has all modules, and each of them takes ``timeout``.
