# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_metrics_dir: /var/lib/prometheus/node-exporter  # noqa: var-naming[no-role-prefix]
ovn_metrics_interval: 60  # noqa: var-naming[no-role-prefix]

# The site playbook applies this role only if the inventory enables it:
# ovn_metrics: false
