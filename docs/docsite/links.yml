# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
communication:
  forums:
    - topic: Ansible Forum
      url: https://forum.ansible.com
