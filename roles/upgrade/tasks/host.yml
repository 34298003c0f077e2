# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record the start of the host's maintenance
  overlay.ovn.upgrade_step:
    step: begin_maintenance
    evacuate: "{{ __upgrade_settings.evacuates }}"
  module_defaults:
    overlay.ovn.upgrade_step: "{{ __upgrade_settings.arguments }}"
  register: __upgrade_result

- name: Check the uplinks of the gateways that take over
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_carrier
  vars:
    common_change: leave
    common_chassis: ["{{ __upgrade_host.state.settings['system-id'] }}"]
  when: __upgrade_result.maintenance and __upgrade_settings.evacuates

- name: Evacuate the host
  when: __upgrade_result.maintenance and __upgrade_settings.evacuates
  block:
    - name: Copy the NAT state to the gateways that take over
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: begin_handover
      vars:
        common_handover: "{{ __common_moves.handover }}"
      when: __common_moves.handover | default({}) | length > 0

    - name: Move the gateways to other hosts
      overlay.ovn.chassis_membership:
        name: "{{ __upgrade_host.state.settings['system-id'] }}"
        state: evacuated
        ha_chassis_groups: "{{ ovn_evacuate_ha_chassis_groups | default(omit) }}"
        router_ports: "{{ ovn_evacuate_router_ports | default(omit) }}"
        wait: true
        wait_timeout: "{{ ovn_upgrade_timeout }}"
        nb_connection: "{{ __common_db.northbound }}"
        sb_connection: "{{ __common_db.southbound }}"
      delegate_to: "{{ __common_db.host }}"
      environment: "{{ __common_db.credentials }}"

    - name: Complete the copy of the NAT state
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: finish_handover
      vars:
        common_handover: "{{ __common_moves.handover }}"
      when: __common_moves.handover | default({}) | length > 0

# For a nested import_tasks, ansible-core 2.16 evaluates the file name again without a host, which __upgrade_settings needs.
- name: Run the custom task file set in ovn_upgrade_tasks
  ansible.builtin.include_tasks: "{{ lookup('overlay.ovn._settings', 'settings.upgrade:Upgrade.tasks_file') }}"
  when: __upgrade_result.maintenance and __upgrade_settings.tasks_file is truthy

# A handler may reboot the host, which is safe only during the maintenance.
- name: Run the handlers of the custom tasks
  ansible.builtin.meta: flush_handlers

- name: Restart Open vSwitch if it is outdated, keeping its flows
  overlay.ovn.upgrade_step:
    step: switch
  module_defaults:
    overlay.ovn.upgrade_step: "{{ __upgrade_settings.arguments }}"
  register: __upgrade_result

- name: Check the health of OVN before the host becomes a gateway again
  ansible.builtin.import_tasks: verify.yml
  vars:
    __upgrade_verified: "{{ __upgrade_phase.verify[ansible_play_batch | first] }}"

- name: Check the uplinks of the host
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_carrier
  vars:
    common_change: rejoin
    common_chassis: ["{{ __upgrade_host.state.settings['system-id'] }}"]
    common_timeout: "{{ ovn_upgrade_timeout }}"
  when: __upgrade_result.maintenance and __upgrade_settings.evacuates

- name: Require a carrier on a host that takes its networks back
  ansible.builtin.fail:
    msg: "{{ __common_carrier.rejected[__upgrade_host.state.settings['system-id']] }}"
  when:
    - __upgrade_result.maintenance and __upgrade_settings.evacuates
    - __upgrade_host.state.settings['system-id'] in __common_carrier.rejected

- name: Return the host to service
  when: __upgrade_result.maintenance and __upgrade_settings.evacuates
  block:
    - name: Copy the NAT state to the gateways that take over
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: begin_handover
      vars:
        common_handover: "{{ __common_moves.handover }}"
      when: __common_moves.handover | default({}) | length > 0

    - name: Move the gateways back to the host
      overlay.ovn.chassis_membership:
        name: "{{ __upgrade_host.state.settings['system-id'] }}"
        start_bfd: "{{ omit if lookup('overlay.ovn._settings', 'run.hands_over') else false }}"
        wait: true
        wait_timeout: "{{ ovn_upgrade_timeout }}"
        nb_connection: "{{ __common_db.northbound }}"
        sb_connection: "{{ __common_db.southbound }}"
      delegate_to: "{{ __common_db.host }}"
      environment: "{{ __common_db.credentials }}"

    - name: Complete the copy of the NAT state
      ansible.builtin.include_role:
        name: overlay.ovn.common
        tasks_from: finish_handover
      vars:
        common_handover: "{{ __common_moves.handover }}"
      when: __common_moves.handover | default({}) | length > 0

- name: Record the end of the host's maintenance
  overlay.ovn.upgrade_step:
    step: end_maintenance
  module_defaults:
    overlay.ovn.upgrade_step: "{{ __upgrade_settings.arguments }}"
