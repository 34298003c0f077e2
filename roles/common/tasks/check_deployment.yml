# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_backups: the sources of a restore. common_access_optional: true if the playbook also works without access to the hosts.
# common_reads_only: true if the playbook does not change the site. common_removes_hosts: true if it removes the hosts in ovn_hosts.
- name: Find the OVN deployment that the host serves
  overlay.ovn._plan:
    step: plan.deployment.inspect
    sources: "{{ common_backups | default([]) }}"
  # The later tasks decide whether they need an unreachable host.
  ignore_unreachable: true
  any_errors_fatal: false
  ignore_errors: "{{ common_access_optional | default(false) }}"  # noqa: ignore-errors

- name: Reject hosts that serve another OVN deployment
  overlay.ovn._plan:
    step: plan.deployment.verify
  run_once: true
