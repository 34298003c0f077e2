---
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
minor_changes:
  - load_balancer, dhcp_options, dns, topology - backends, options of DHCP and answers of DNS can be lists of YAML; they are written as
    OVN reads them. The double quotes that texts of DHCP options have there can be left out.
  - networks_info, topology_info - each kind of entry has its list in the result, which may be empty.
  - A library that is missing is named with the host, its Python and both ways to install it.
  - networks_info - returns the chassis that are registered, with their tunnels.
  - The new playbook C(status) shows chassis, networks, NICs and pings between instances, and fails where something is wrong.
  - The new filters C(instance_addresses) and C(port_name). A local task that cannot run in Ansible's own process says why with C(-v).
  - decommission.yml refuses a name that nobody knows. The summary of site.yml tells of central hosts that are no chassis, too.
  - drift.yml and status.yml hand what they found to workflows, as C(ovn_differences) and C(ovn_faults).
