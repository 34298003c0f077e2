# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - containers role - ``ovn_container_pools`` gives a host a block of addresses that any Docker or Podman container can use.
  - uplink role - ``ovn_docker_firewall`` lets managed bridges pass Docker's firewall, and lets instances reach published ports on a
    Docker host. It replaces the hand-written drop-in for ``docker.service``.
  - instance_nic role - the NIC option ``compose_project`` reserves a NIC of type ``docker`` for one Compose project.
  - status playbook - check the routes and DNS settings of running containers, and warn if Docker does not know an address.
bugfixes:
  - containers role - the first NIC with an uplink carries a container's outbound traffic, whatever its other networks are called and
    whichever containers are stopped. Restart containers that have several networks.
  - containers role - the names in a container's own Docker networks take precedence over instance names.
  - containers role - the Docker driver logs its errors, supports a daemon with its own mount namespace, and starts through Python, as
    the SELinux policy requires.
