# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Export OVN metrics to Prometheus through a node_exporter textfile
    description:
      - Installs or removes the systemd metrics timer with M(overlay.ovn.metrics_timer).
      - The C(ovn_db_*), C(ovn_northd_*) and C(ovn_controller_*) metrics use the names and labels of the ovn-kubernetes exporter where it
        has them. Its C(ovs_*) and C(ovnkube_*) metrics are not exported, and dashboards must select by C(instance) instead of C(pod).
    author:
      - overlay.ovn contributors
    examples: |
      - name: Write metrics for node_exporter
        hosts: ovn_central:ovn_chassis
        vars:
          ovn_metrics: true
        roles:
          - overlay.ovn.metrics
    options:
      ovn_metrics:
        description:
          - Whether the C(site) playbook installs the metrics timer on the central hosts and chassis. Off by default.
        type: bool
      ovn_metrics_dir:
        description:
          - Directory on the host that the textfile collector of node_exporter reads.
        type: str
        default: /var/lib/prometheus/node-exporter
      ovn_metrics_interval:
        description:
          - Number of seconds between metrics collections. The minimum is V(5).
        type: int
        default: 60
      ovn_state:
        description:
          - Whether the metrics timer is installed or removed.
        type: str
        choices: [present, absent]
        default: present
