# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    uplink - instances no longer reach the unpublished ports of Docker containers through a managed bridge that is new, uses
    ``docker_firewall``, or is on a host that got Docker after the last run. Publish such a port, or accept the traffic in the chain ``DOCKER-USER``.
  - >-
    uplink - without ``docker_firewall`` or ``ovn_docker_firewall``, an uplink now passes Docker's firewall if that would drop all its
    traffic, and existing rules stay. To delete the rules, or to keep the uplink blocked, set the option to ``false``.
  - >-
    site playbook, uplink role - a new managed bridge is refused before any change if a firewall would certainly drop its outbound traffic
    or its DNS queries. ``site`` also refuses a new chassis whose tunnel port is closed. Run the printed commands, or set
    ``ovn_host_firewall: true`` for ufw and firewalld. If a later play opens the firewall, set ``ovn_host_firewall: false``.
