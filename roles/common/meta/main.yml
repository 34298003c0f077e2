# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
galaxy_info:
  author: overlay.ovn contributors
  description: (internal) Tasks and variables shared by the other overlay.ovn roles. Not intended for direct use.
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
