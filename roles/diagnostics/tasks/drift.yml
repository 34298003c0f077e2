# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report configuration drift
  run_once: true
  vars:
    __diagnostics_told: "{{ __common_status | overlay.ovn.drift(__network_compared, hostvars, __common_system_ids) }}"
  block:
    - name: Store the detected configuration drift in the variable ovn_drift
      ansible.builtin.set_fact:
        ovn_drift: "{{ __diagnostics_told.differences }}"  # noqa: var-naming[no-role-prefix]

    - name: Publish the configuration drift report as an AWX job artifact
      ansible.builtin.set_stats:
        data:
          ovn_differences: "{{ ovn_drift }}"
        aggregate: false

    - name: Show the database rows that external tools added to the managed networks
      ansible.builtin.debug:
        msg: "{{ __diagnostics_told.others }}"
      when: __diagnostics_told.others | length > 0

    - name: Fail if the configuration has drifted
      ansible.builtin.assert:
        that: ovn_drift | length == 0
        success_msg: Inventory, databases and hosts agree.
        fail_msg: "{{ ovn_drift }}"
