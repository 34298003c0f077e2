# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# With always instead of rescue, ansible-core 2.16 would ignore any_errors_fatal, and continue if another host of the batch succeeds.
- name: Maintain the host
  block:
    - name: Move gateways away, run the user's tasks and restart Open vSwitch
      ansible.builtin.import_tasks: host.yml
  rescue:
    - name: Let the next run continue the maintenance of the host
      overlay.ovn.upgrade_step:
        step: release
        run_id: "{{ __upgrade_plan.run_id }}"
      ignore_errors: true  # noqa: ignore-errors
      ignore_unreachable: true
      any_errors_fatal: false

    - name: Stop after the failed maintenance
      ansible.builtin.fail:
        msg: The maintenance of {{ inventory_hostname }} did not finish. See the error above.
