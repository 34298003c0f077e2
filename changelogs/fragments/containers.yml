# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - ovn_instances - with the NIC types ``docker`` and ``podman``, ``docker run --network NAME``, Compose and ``podman run --network NAME``
    give a container its NIC at every start, without a playbook run.
  - nic, nics - add the option ``container``, which reserves a NIC for a Docker or Podman container.
