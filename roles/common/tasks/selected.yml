# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on all hosts, always, before anything else. A play that --limit leaves no host, tags and groups that select nothing, are no
# errors to Ansible: the run would end green with nothing done.
# common_tags: those of the playbook. common_limit: whether it can run for some hosts.
# Who imported this playbook may run his own for hosts that have nothing to do with OVN.
- name: End the play if no OVN host is selected
  ansible.builtin.meta: end_play
  when:
    - playbook_dir | overlay.ovn.is_imported
    - ansible_play_hosts_all | intersect(__common_hosts.central + __common_hosts.chassis) | length == 0

- name: Validate --tags, --limit and the inventory groups
  ansible.builtin.fail:
    msg: "{{ __common_error }}"
  when: __common_error | length > 0
  run_once: true
  vars:
    __common_error: >-
      {{ {
        'supported_tags': common_tags | default([]), 'supports_limit': common_limit | default(false),
        'imported': playbook_dir | overlay.ovn.is_imported, 'tags': ansible_run_tags, 'skip_tags': ansible_skip_tags,
        'limit': ansible_limit | default(''), 'hosts': ansible_play_hosts_all, 'groups': groups,
        'central_group': __common_hosts.central_group, 'chassis_group': __common_hosts.chassis_group,
        'strings': hostvars | overlay.ovn.texts_for_lists(inventory_hostname),
      } | overlay.ovn._invocation_error(hostvars) }}

# The filter also warns about misspelt variable names. The loop is empty unless a setting such as "ovn_wait: HV" needs correcting.
- name: Normalize the values of ovn_* variables
  ansible.builtin.set_fact:
    "{{ item.name }}": "{{ item.value }}"  # noqa: var-naming[no-jinja]
  loop: "{{ hostvars | overlay.ovn._review_variables(ansible_play_hosts_all) }}"
  delegate_to: "{{ item.host }}"
  delegate_facts: true
  run_once: true
  no_log: true

- name: Add the resources defined in the variable ovn_extra to this run
  ansible.builtin.include_tasks:
    file: extra.yml
    apply:
      run_once: true
  when: ovn_extra | default('', true) != ''
  run_once: true

# common_needs_root: false for playbooks that only connect to the databases. common_offline: true if no host may be contacted.
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.include_tasks: detect_site.yml
  when:
    - not common_offline | default(false) and (common_root or not __common_db.external)
    # Other tags belong to an importing playbook and may select none of our plays. If they select one, its roles detect the site.
    - __common_run.tags | intersect(['all'] + common_tags | default([])) | length > 0
  run_once: true
  vars:
    common_root: "{{ common_needs_root | default(true) }}"
