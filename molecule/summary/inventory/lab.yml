# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
lab:
  vars:
    ansible_become: false
    lab_image: base
    lab_packages: [dnsmasq-base]
  hosts:
    host1:
