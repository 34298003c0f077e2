# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - containers role - after ``docker system prune``, restarting ``overlay-ovn-docker-networks.service`` restores the networks. Podman has
    ``overlay-ovn-podman-networks.service``.
  - containers role - one unit per pool recreates its interfaces at boot, and SSH no longer waits for a Docker pool. The next run replaces
    the units of the single addresses while the containers keep running.
breaking_changes:
  - containers role - running containers keep their routing rules. After the first ``site`` run, restart those that set their own default
    route, such as VPN clients. ``status`` warns about a tunnel that is still bypassed.
bugfixes:
  - containers role - a container that an update tool recreated with the MAC address of its predecessor starts with any address of the pool.
  - containers role - a container's own default route is obeyed, and ``status`` does not report it as an error.
  - containers role - an undeclared ``--ip`` is no longer reported as a full pool.
