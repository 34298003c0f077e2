# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    metrics - chassis export the bytes and packets of each NIC, and recording rules add the network, instance and NIC names. Copy
    ``ovn.rules.yml`` to the Prometheus server again to get these rules.
  - >-
    acl_log, acl_log_info - ``ovn_acl_log_format: summary`` and the option ``summary`` show who talked to whom, with one line for each
    source, destination, protocol, destination port, verdict and rule.
