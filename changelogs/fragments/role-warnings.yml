# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - roles - in your own plays, warn about misspelt variables, instances on unknown hosts, and settings that need the ``site`` playbook or
    a role that did not run.
security_fixes:
  - "roles - warn that the tunnels are not encrypted if a playbook sets ``ovn_ipsec: true`` but omits the ``ipsec`` role."
bugfixes:
  - network and instance_nic roles - warn about unmet ``ovn_expectations`` in real runs of your own plays.
  - roles - no longer start ovn-controller or attach NICs and uplinks on an evacuated host, unless the playbook itself evacuates the host,
    returns it to service, or has a play for only evacuated hosts.
