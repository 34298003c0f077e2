# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
sections:
  - title: Begin
    toctree:
      - guide_security
      - guide_tutorial
      - guide_hosts
      - guide_instances
      - guide_lxd
      - guide_openvswitch
      - guide_neighbours
  - title: Run it
    toctree:
      - guide_playbooks
      - guide_changes
      - guide_questions
      - guide_awx
      - guide_sizing
      - guide_troubleshooting
  - title: Reference
    toctree:
      - guide_modules
