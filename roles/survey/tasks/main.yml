# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Nothing here modifies a host or a database. The central hosts come first, because the desired certificates and firewall rules of
# all hosts depend on their state.
- name: Read the state of the database cluster and the CAs from the central hosts
  overlay.ovn.survey:
    checks: >-
      {{ ([{'authorities_folder': __common_run.ca_dir}] if __common_db.tls else []) | overlay.ovn._checks('pki_info')
         + ([__central_info_arguments] if inventory_hostname in __common_hosts.central and __common_host.manages_services else [])
           | overlay.ovn._checks('cluster_info') }}
  register: __survey_central
  when:
    - inventory_hostname in __pki_keepers
    - __common_run.tags | difference(['uplinks', 'networks', 'nics']) | length > 0

- name: Validate the network and NIC configuration
  ansible.builtin.import_role:
    name: overlay.ovn.network
    tasks_from: validate
  run_once: true
  vars:
    __network_assumed_gateways: "{{ __survey_gateways }}"

# A central host does this, because settings such as ovn_rbac and ovn_pki_host may be defined only for its group.
- name: Compare the database cluster and the CAs with the inventory
  ansible.builtin.set_fact:
    __survey_control_plane:
      members: "{{ __survey_members }}"
      cluster_plan: "{{ __survey_members | overlay.ovn.cluster_plan(**__central_plan_arguments) if __survey_members else {} }}"
      pki_plan: "{{ __survey_ca_hosts | overlay.ovn.pki_plan(*__pki_plan_arguments) if __survey_ca_hosts else {} }}"
      firewall: "{{ __central_guarded }}"
      tls: "{{ __common_db.tls }}"
  when: inventory_hostname == __survey_planning_host

# The variables belong to the surveyed roles, whose desired state is derived from them.
- name: Compute the desired state of the database cluster, the CAs and the NICs  # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    __central_looked:
      results: "{{ __survey_control.members }}"
    __central_plan: "{{ __survey_control.cluster_plan }}"
    __pki_plan: "{{ __survey_control.pki_plan }}"
    __instance_nic_wanted: >-
      {{ __common_assigned.nics | overlay.ovn.nics_to_attach(__network_validated.network_nics | default([]), false) }}
  run_once: true

- name: Select which settings to compare with the inventory on each host
  ansible.builtin.set_fact:
    __survey_scope: "{{ hostvars | overlay.ovn._survey_scope(__survey_site | combine(__survey_control)) }}"
  run_once: true

- name: Reset the facts left by an earlier import of the site playbook
  ansible.builtin.include_tasks: reset.yml
  when: hostvars.localhost.__survey_plan is defined
  run_once: true

- name: Compare packages, services, files, certificates and interfaces with the inventory
  overlay.ovn.survey:
    checks: >-
      {{ query('ansible.builtin.vars', *__survey_stages | map('regex_replace', '(.+)', '__\1_checks'))
         | overlay.ovn._staged_checks(__survey_stages) }}
  register: __survey_host

# Later tasks read what the roles register. For a role that this host skips, they get the same results from the survey.
- name: Record how the host differs from the inventory  # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    __survey_state: "{{ __survey_found | dict2items | rejectattr('key', 'eq', 'results') | items2dict }}"
    __pki_looked:
      results: []
    __chassis_registered: "{{ __survey_found.results.chassis[0] | default({}) }}"
    __uplink_wired:
      results: "{{ __survey_found.results.uplink | default([]) | selectattr('item.state', 'undefined') }}"
    __instance_nic_attached: "{{ __survey_found.results.nics[-1] | default({}) }}"
  # Ansible evaluates a loop once, but a task variable at every use.
  loop: ["{{ __survey_host | overlay.ovn._host_state(__survey_stages) }}"]
  loop_control:
    loop_var: __survey_found
    label: "{{ inventory_hostname }}"

# The host pattern of a play can read only the variables of a fixed host.
- name: Determine which roles must run on which hosts
  ansible.builtin.set_fact:
    __survey_plan: "{{ hostvars | overlay.ovn._site_plan(__survey_scope, __survey_networks) }}"
  # The inventory may call the controller 127.0.0.1.
  delegate_to: "{{ hostvars.localhost.inventory_hostname }}"
  delegate_facts: true
  become: false
  run_once: true
  vars:
    ansible_become: false

- name: Show which hosts need changes
  ansible.builtin.debug:
    msg: "{{ hostvars.localhost.__survey_plan.lines | overlay.ovn._text }}"
  run_once: true
