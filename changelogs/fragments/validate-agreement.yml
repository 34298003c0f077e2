# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - validate - add ``ovn_validate_strict``, which makes warnings fail, and ``ovn_validate_accepted_warnings``.
  - site, validate - errors name the inventory file and line, and hide vault values. ``site`` reports the paths of the inventory, such as
    ``ovn_instances[3].nics[0]``, instead of those of its modules.
  - site, validate - warn about resource lists that differ between hosts or replace each other, unknown keys in ``ovn_uplink_parents``,
    misspelt groups, variables such as ``ovn_ipsec_enabled``, and ports that YAML reads in base 60.
  - Errors suggest the right option for common guesses such as ``uplink``, ``subnet``, ``mac`` and ``port``.
bugfixes:
  - site, validate - detect a partly parsed inventory file even if it is the only one. ``validate`` fails, and ``site`` warns and removes
    nothing.
  - validate - with ``ovn_validate_expectations=required``, fail if ``ovn_expectations`` is misspelt, and warn if it is empty.
  - network, network_acl, networks - a configuration with ``renamed_from`` passes ``validate`` and can be applied to empty databases.
  - networks, validate - a forward or pool may name an instance that is listed as absent, also on empty databases. A deployed pool that
    names an unknown instance causes a warning.
  - network_nic, networks - a new NIC whose derived MAC address is in use gets another one instead of an error. Existing NICs keep theirs.
  - networks - a boolean in an integer option no longer makes the stored configuration unreadable.
  - An error no longer ends with "Nothing was changed" if earlier tasks of the run made changes.
  - validate - report the warnings of ``site`` about ACL rules, addresses, chassis settings, and external ports, and its errors for
    duplicate interfaces in a namespace, managed bridges, bonds, patch ports and ``ovn_serial``.
breaking_changes:
  - validate playbook - it now rejects more of the input that ``site`` rejects, and inventory files that Ansible parses only partly. Run it
    once before you update your CI jobs. Also update scripts that match the option paths in the errors of ``site``.
