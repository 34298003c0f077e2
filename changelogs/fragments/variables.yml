# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    Text from LXD, Incus, hosts and databases is no longer evaluated as a template on ansible-core 2.16 to 2.18. A network description could
    run lookups on the controller during ``import_lxd``, and the resulting error could contain BGP passwords.
  - chassis inventory plugin - the name and host name that a chassis reports are no longer evaluated as templates.
bugfixes:
  - The collection's role defaults no longer override variables such as ``ovn_uplink_parents`` in the defaults of a wrapper role.
  - Boolean variables accept the same values as module options, including ``y`` and ``t``. Any other value is an error instead of false.
  - The value ``false`` for ``ovn_interconnect_site`` disables interconnection, also when it is passed as a string.
minor_changes:
  - Playbooks are faster, because Ansible packs one launcher instead of each module. Set ``ovn_module_launcher`` to ``false`` to
    turn this off.
