# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
galaxy_info:
  author: overlay.ovn contributors
  description: (internal) Compare the hosts and the northbound database with the inventory, and plan which roles must run.
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: overlay.ovn.common
