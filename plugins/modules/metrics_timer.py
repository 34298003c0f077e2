#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: metrics_timer
short_description: Export OVN metrics to Prometheus through a node_exporter textfile
version_added: 0.1.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - Installs the systemd timer C(overlay-ovn-metrics.timer), which periodically writes the metrics of the host's OVN daemons to the file
    C(ovn.prom). The timer needs only Python on the host. The module does not install node_exporter.
  - The module also collects the metrics immediately if it changed the timer, or if the file is out of date.
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
options:
  folder:
    description:
      - The directory that the textfile collector of node_exporter reads. It is created if it does not exist.
    type: path
    default: /var/lib/prometheus/node-exporter
  interval:
    description:
      - The number of seconds between collections. The minimum is V(5).
    type: int
    default: 60
  central:
    description:
      - Whether to collect the metrics of the database servers, ovn-northd and the backups, and the names of NICs.
    type: bool
    default: false
  chassis:
    description:
      - Whether to collect the metrics of ovn-controller and Open vSwitch, including the traffic of NICs.
    type: bool
    default: false
  backup_schedule:
    description:
      - The systemd calendar expression of the scheduled backups, from which the deadline of the next backup is computed.
    type: str
  backup_folder:
    description:
      - The directory that contains the database backups.
    type: path
    default: /var/backups/ovn
  certificate_folder:
    description:
      - The directory that contains the TLS certificates that this collection issued to the host.
    type: path
    default: /etc/ovn/pki
  ovs_run_folder:
    description:
      - The directory that contains the sockets of Open vSwitch.
    type: path
    default: /var/run/openvswitch
  state:
    description:
      - Whether the timer is installed. V(absent) also deletes the metrics file.
    type: str
    choices: [present, absent]
    default: present
"""

EXAMPLES = r"""
- name: Export the metrics of a chassis every 30 seconds
  overlay.ovn.metrics_timer:
    chassis: true
    interval: 30
"""

RETURN = r"""
findings:
  description:
    - The problems that the timer had before the task ran, each with an C(id), C(severity), C(message) and C(remedy). The C(status)
      playbook runs the module in check mode to read them.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.timers.metrics import ARGUMENTS, run_metrics_timer
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_metrics_timer)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
