# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_chassis:
      hosts:
        host4: {ansible_host: 198.18.0.14, lab_image: runtimes}
