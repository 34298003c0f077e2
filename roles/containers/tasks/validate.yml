# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that Docker and Podman can use the networks
  overlay.ovn._plan:
    step: features.containers.validate
