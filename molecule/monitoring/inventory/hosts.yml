# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_central:
  hosts:
    host2:
    host3:
  vars:
    lab_packages: [prometheus-node-exporter]
lab_outside:
  vars:
    lab_packages: [prometheus, prometheus-blackbox-exporter]
