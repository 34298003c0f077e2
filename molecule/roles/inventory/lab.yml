# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
lab:
  vars:
    ansible_become: false
    lab_image: full
  hosts:
    host1: {ansible_host: 198.18.0.11}
    host2: {ansible_host: 198.18.0.12}
    outside: {ansible_host: 198.18.0.1, lab_image: base, lab_wire: [198.18.1.1/24]}
