# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - site playbook - ``ovn_host_firewall`` adds the rules that OVN hosts, managed bridges and published ports need to ufw or firewalld.
  - site playbook - ``ovn_package_holds`` holds the OVN and Open vSwitch packages, so that only the ``upgrade`` playbook updates them.
  - roles - cloud servers whose ``ansible_host`` is a translated public address no longer need ``ovn_central_address`` and ``ovn_encap_ip``.
    They use their default IPv4 address. Deployed hosts keep their addresses.
  - cluster_member - the new option ``update_election_timer`` changes the timer of a running cluster.
bugfixes:
  - cluster_member, pki_authority - warn if ``election_timer`` or ``valid_days`` has no effect on an existing cluster or CA.
  - roles - with ``ovn_pypi_libraries``, a damaged installation is replaced, and a new one is written to disk before it is used.
  - central role - ``ovn_central_election_timer`` also applies to an existing cluster.
breaking_changes:
  - central role - if you set ``ovn_central_election_timer`` and later changed the timer with ``ovs-appctl``, update or remove the variable.
    The role now applies it to both databases. Without the variable, a cluster keeps its timer.
