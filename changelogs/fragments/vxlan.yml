# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    chassis - the module, the role, ``site`` and ``validate`` warn if a chassis has no Geneve tunnels, because ACLs do not hold between hosts
    over VXLAN. If you use ACLs, add ``geneve`` to ``ovn_encap_type``. The warning does not fail ``ovn_validate_strict``.
  - awx playbook - the description of the job template ``OVN restore`` names the playbook ``return_to_service``.
