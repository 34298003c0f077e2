# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: >-
  A site needs less attention. Host certificates last as long as their CA, maintenance playbooks avoid gateways without a carrier, and
  health-checked load balancers drop the backends of a crashed host. This release also repairs several setups that the update to 0.5.0
  broke. Inventories and playbooks need no changes. The first run of ``site`` updates provider networks and the collection's services, so
  ``ovn_plan_verify`` can report changes until then.
