# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# No entry main: all roles depend on this one, and each host would be asked for its arguments, which are none, in each play.
argument_specs:
  evacuated:
    short_description: Find the evacuated hosts
    description:
      - Sets C(__common_evacuated), the list of evacuated hosts. Use it with C(run_once).
      - In a playbook that also uses the C(preflight) entry point of this role, the variable is a boolean for each host instead.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group:
        description:
          - The inventory group of the hosts that run OVN's databases.
        type: str
        default: ovn_central
      ovn_central_address:
        description:
          - Variable of a central host. The address that its databases listen on.
          - Default is C(ansible_host) where that is an IP address, else the host's default IPv4 address.
        type: str
      ovn_northbound_connection:
        description:
          - Endpoints of the northbound database.
          - Default is port 6641 of each central host's address.
        type: list
        elements: str
      ovn_northbound_host:
        description:
          - The host that northbound tasks run on. It needs python3-ovsdbapp, and has to reach the database.
          - Default is the first central host that answers.
        type: str
      ovn_southbound_connection:
        description:
          - Endpoints of the southbound database.
          - Default is port 6642 of each central host's address.
        type: list
        elements: str
      ovn_system_id:
        description:
          - The host's name in the southbound database, its name in the inventory by default.
        type: str
  select_hosts:
    short_description: Select the hosts listed in ovn_hosts
    description:
      - Puts the hosts of C(ovn_hosts) into the group C(ovn_chosen).
    author:
      - overlay.ovn contributors
    options:
      ovn_hosts: &hosts
        description:
          - Inventory names of the chassis hosts to select, as a list or as a string separated by commas or newlines.
        type: raw
      ovn_chassis_group: &chassis_group
        description:
          - The inventory group of the hosts that run ovn-controller.
        type: str
        default: ovn_chassis
  chosen:
    short_description: Alias of the select_hosts entry point
    description:
      - Former name of C(select_hosts), kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_hosts: *hosts
      ovn_chassis_group: *chassis_group
  preflight:
    short_description: Alias of the preflight role
    description:
      - Runs the role P(overlay.ovn.preflight#role), which documents and validates the inventory variables. Kept for existing playbooks.
    author:
      - overlay.ovn contributors
    options:
      ovn_chassis_group: *chassis_group
