# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    status playbook - if several items of ``ovn_instances`` have the same name, check each NIC on its own host. The playbook used the
    last item for all of them, so it could warn about a wrong ``port-binding`` and omit pings to the uplink's gateway.
