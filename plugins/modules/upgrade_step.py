#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: upgrade_step
short_description: Perform one step of an OVN upgrade on a host
version_added: 0.1.0
description:
  - Installs packages, restarts daemons or converts schemas for the C(overlay.ovn.upgrade) playbook. Prefer the playbook, because the module
    does not check that the steps run in a safe order across hosts.
  - A daemon is restarted only if it is stopped or does not run the installed program and libraries. A rollback ignores libraries.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
  - overlay.ovn.upgrade
options:
  step:
    description:
      - The step to perform.
      - V(start) and V(finish) record the start and the end of an upgrade. V(resume) completes a step that was interrupted.
      - V(install) applies O(settings) and installs O(packages) without restarting services. V(settings) restores the original settings.
      - V(controllers), V(databases), V(northd) and V(switch) restart ovn-controller, the database servers, ovn-northd and Open vSwitch.
      - V(schemas) converts the running databases to the installed schemas.
      - Between V(begin_maintenance) and V(end_maintenance), stopping ovn-controller or rebooting keeps the chassis record.
      - V(record_pinning) stores O(pinned_chassis) in the northbound database of a central host.
      - On a central host, V(pause_aging) keeps the MAC addresses that the collection's routers have learned from expiring. V(resume_aging)
        ends that, as does V(record_pinning) without any chassis. V(pause_aging) and V(resume_aging) require version 0.7.0.
      - V(claim) gives the host to O(run_id), unless another run has it in maintenance. V(release) lets other runs continue a failed
        maintenance. Both require version 2.0.0.
      - V(verify) waits on a central host until the databases are healthy.
      - V(remove) deletes the record and the temporary files of upgrades from a host that leaves the site. With O(central=true), the host
        remains a central host, so only the progress of its chassis is discarded.
    type: str
    required: true
    choices: [resume, start, install, controllers, databases, schemas, northd, settings, begin_maintenance, switch, end_maintenance,
              verify, finish, remove, record_pinning, pause_aging, resume_aging, claim, release]
  name:
    description:
      - The name that identifies the upgrade across interrupted runs. Required with O(step=start).
    type: str
  run_id:
    description:
      - Identifies a run of the playbook. If it is set, a step fails unless that run was the last to claim the host.
      - Required with O(step=claim) and O(step=release).
    type: str
    version_added: 2.0.0
  ended_run_id:
    description:
      - With O(step=claim), a run that is known to have ended, so that its maintenance of the host is no obstacle.
    type: str
    default: ""
    version_added: 2.0.0
  previous_packages:
    description:
      - A dictionary that maps package names to the versions that a later rollback reinstalls. Used only with O(step=start).
      - If the dictionary is empty, the versions that an earlier upgrade recorded are kept.
    type: dict
    default: {}
  packages:
    description:
      - With O(step=install), the versions to install, by package name. Packages that are on hold are installed and stay on hold.
    type: dict
    default: {}
  settings:
    description:
      - With O(step=install), temporary string values for keys in the C(external_ids) of the C(Open_vSwitch) table.
    type: dict
    default: {}
  evacuate:
    description:
      - With O(step=begin_maintenance), whether to record that the playbook evacuates the host and must return it to service.
    type: bool
    default: false
  user_tasks:
    description:
      - With O(step=begin_maintenance), whether the host needs maintenance even if Open vSwitch needs no restart.
    type: bool
    default: false
  verify_chassis:
    description:
      - With O(step=verify), increment C(nb_cfg) and wait until ovn-northd and the chassis with these names have processed the change.
        Also delete the RBAC permissions that no role has, so that ovn-northd creates and assigns them again.
    type: list
    elements: str
  pinned_chassis:
    description:
      - With O(step=record_pinning), the chassis that use version pinning. M(overlay.ovn.networks) rejects changes that they would ignore.
    type: list
    elements: str
    version_added: 0.2.0
    default: []
  northd_version:
    description:
      - With O(verify_chassis), the version that the active ovn-northd must have. By default, any version is accepted.
    type: str
    default: ""
  ovs_service:
    description:
      - The systemd service of Open vSwitch.
    type: str
    default: openvswitch-switch
  controller_service:
    description:
      - The systemd service of ovn-controller.
    type: str
    default: ovn-controller
  timeout:
    description:
      - The maximum time to wait for a daemon, a schema conversion or a health check, in seconds.
    type: int
    default: 120
seealso:
  - ref: ansible_collections.overlay.ovn.docsite.guide_upgrades
    description: How to upgrade a site with the C(upgrade) playbook.
"""

EXAMPLES = r"""
- name: Restart an outdated ovn-controller without deleting its chassis
  overlay.ovn.upgrade_step:
    step: controllers
    chassis: true
"""

RETURN = r"""
actions:
  description: The changes that the step made, or would make in check mode.
  returned: success
  type: list
  elements: str
  sample: [Restart ovn-controller]
maintenance:
  description: Whether the maintenance of the host has begun and not ended.
  returned: success
  type: bool
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.steps import ARGUMENTS, RULES, run_upgrade_step

TASK = Task(ARGUMENTS, run_upgrade_step, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
