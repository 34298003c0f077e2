# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Make OVN networks available to Docker and Podman
    version_added: 0.2.0
    description:
      - Installs the network drivers and creates the runtime networks for the NICs of type C(docker) or C(podman) in C(ovn_instances). The
        P(overlay.ovn.instance_nic#role) role documents and creates those NICs. The runtimes must already be installed.
    author:
      - overlay.ovn contributors
    options:
      ovn_state:
        description:
          - With V(absent), the drivers and their networks are deleted. Containers are disconnected, but keep running.
        type: str
        choices: [present, absent]
        default: present
