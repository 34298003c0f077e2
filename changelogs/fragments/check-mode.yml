# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    instance_nic role - with ansible-core 2.22, check mode failed with "unknown option" if an earlier ``network_acl`` or
    ``network_address_set`` task would have created what a NIC uses.
  - >-
    return_to_service playbook - with a limit on gateways, check mode failed with the message ``'chassis'`` if a network's only candidate
    failed the tunnel test.
