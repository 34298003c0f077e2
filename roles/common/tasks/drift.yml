# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Tell what differs
  run_once: true
  vars:
    __common_told: "{{ __common_status | overlay.ovn.drift(__network_compared, hostvars, __common_system_ids) }}"
  block:
    - name: Keep it for who imports this playbook
      ansible.builtin.set_fact:
        ovn_drift: "{{ __common_told.differences }}"  # noqa: var-naming[no-role-prefix]

    - name: Hand it to workflows, which decide by it
      ansible.builtin.set_stats:
        data:
          ovn_differences: "{{ ovn_drift }}"
        aggregate: false

    - name: Show what other systems have in these networks
      ansible.builtin.debug:
        msg: "{{ __common_told.others }}"
      when: __common_told.others | length > 0

    - name: Fail where something differs
      ansible.builtin.assert:
        that: ovn_drift | length == 0
        success_msg: Inventory, databases and hosts agree.
        fail_msg: "{{ ovn_drift }}"
