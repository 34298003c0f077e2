# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    # Bare hosts that are no chassis. The tests say who is a central host, run by run.
    lab:
      hosts:
        host4: {ansible_host: 198.18.0.14, lab_image: base}
        host5: {ansible_host: 198.18.0.15, lab_image: base}
