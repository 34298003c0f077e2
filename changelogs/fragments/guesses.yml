# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    roles - a play that also selects hosts in service now skips a host that an earlier run evacuated, whatever else the playbook
    contains. An unrelated include with a templated name, or an encrypted task file, used to make the roles configure that host and start
    its services. If your playbook runs the roles for all chassis and then ends an evacuation with the ``return_to_service`` entry point
    or ``chassis_membership``, run the roles for that host in a play of its own first, or import ``overlay.ovn.return_to_service`` instead.
  - >-
    chassis role - ``module_defaults`` that name ``ovs_bridge``, ``ovs_bond``, ``ovs_patch`` or ``ovs_manager`` no longer apply when the role
    configures the items of ``ovn_ovs_bridges``, ``ovn_ovs_bonds``, ``ovn_ovs_patches`` and ``ovn_ovs_managers``. Set those options in the
    items. Defaults for ``group/overlay.ovn.open_vswitch`` still apply.
bugfixes:
  - >-
    site - if a release of ansible-core does not show whether it parsed all inventory files, the playbook prunes nothing and removes no
    gateway, feature or host firewall rule until you set ``any_unparsed_is_failed``. It used to warn and then delete them. No supported
    release is affected.
