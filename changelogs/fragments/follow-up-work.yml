# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - containers role - new automatic addresses avoid the whole ``ipv4_range`` of a pool, so that the pool can grow. Existing NICs keep
    their addresses. The ``networks`` module has the new option ``reserved_ranges`` for this.
  - site playbook - delete the wrong MAC bindings that ``drift`` reports for the inventory's routers. The ``networks`` module has the new
    option ``delete_wrong_mac_bindings`` for this.
  - upgrade playbook - adapt the stored networks to the new release of OVN, so that ``site`` need not run afterwards. The ``networks``
    module has the new option ``refresh`` for this.
  - undo and central_restore playbooks - update the published ports of the gateway hosts to match the restored forwards.
  - dns_zone role - with ``ovn_dns_auto_update``, ``site`` deploys the DNS servers, the playbooks that change instances update the
    records, ``rotate`` replaces the servers' certificates, and ``status`` checks the zones.
