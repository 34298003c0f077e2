# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Make these playbooks job templates of AWX, with all that they need there: vars/awx.yml has it. Run it again after an update.
# It takes the collection awx.awx, and AWX's address and who you are from the environment: CONTROLLER_HOST, CONTROLLER_OAUTH_TOKEN.
#   -e ovn_awx_image=IMAGE            the execution environment, made of execution-environment.yml
#   -e ovn_awx_inventory_url=URL      the git repository with your inventory, and ovn_awx_inventory_path, its file or folder there
# What else can be said:
#   ovn_awx_inventory_credential      what opens that repository, by its name in AWX
#   ovn_awx_credentials               a list of what all jobs get: how they reach the hosts, keys of the vault, those for OVN
#   ovn_awx_variables                 variables of all jobs, such as ovn_central_group
#   ovn_awx_organization, ovn_awx_playbooks_url, ovn_awx_playbooks_branch
- name: Job templates
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [always]
  vars_files: [vars/awx.yml]
  vars:
    ansible_become: false
    organization: "{{ ovn_awx_organization | default('Default') }}"
  tasks:
    - name: Refuse a run that lacks half of it
      ansible.builtin.assert:
        that: ovn_awx_image | default('') | length > 0 and ovn_awx_inventory_url | default('') | length > 0
        fail_msg: >-
          Say which image jobs run in, and which git repository has the inventory: -e ovn_awx_image=IMAGE -e ovn_awx_inventory_url=URL.
          Nothing was changed.
        quiet: true

    - name: Make the types of credentials
      awx.awx.credential_type:
        name: "{{ item.name }}"
        description: "{{ item.description }}"
        kind: cloud
        inputs: "{{ item.inputs }}"
        injectors: "{{ item.injectors }}"
      loop: "{{ ovn_awx_credential_types }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Make the execution environment
      awx.awx.execution_environment:
        name: OVN
        organization: "{{ organization }}"
        image: "{{ ovn_awx_image }}"

    - name: Fetch the playbooks
      awx.awx.project:
        name: OVN playbooks
        organization: "{{ organization }}"
        scm_type: git
        scm_url: "{{ ovn_awx_playbooks_url | default('https://github.com/overlay-ovn/overlay.ovn.git') }}"
        scm_branch: "{{ ovn_awx_playbooks_branch | default('') }}"

    - name: Fetch the inventory
      awx.awx.project:
        name: OVN inventory
        organization: "{{ organization }}"
        scm_type: git
        scm_url: "{{ ovn_awx_inventory_url }}"
        credential: "{{ ovn_awx_inventory_credential | default(omit) }}"
        scm_update_on_launch: true

    - name: Make the inventory
      awx.awx.inventory:
        name: OVN
        organization: "{{ organization }}"

    - name: Have each job read it anew
      awx.awx.inventory_source:
        name: OVN
        inventory: OVN
        organization: "{{ organization }}"
        source: scm
        source_project: OVN inventory
        source_path: "{{ ovn_awx_inventory_path | default('inventory.yml') }}"
        execution_environment: OVN
        overwrite: true
        overwrite_vars: true
        update_on_launch: true

    - name: Make a job template of each playbook
      awx.awx.job_template:
        name: OVN {{ item.playbook }}
        description: "{{ item.description }}"
        organization: "{{ organization }}"
        project: OVN playbooks
        playbook: playbooks/{{ item.playbook }}.yml
        inventory: OVN
        execution_environment: OVN
        credentials: "{{ ovn_awx_credentials | default(omit) }}"
        extra_vars: "{{ ovn_awx_variables | default(omit) }}"
        job_type: run
        # Each slice would have a part of the hosts, and take it for all.
        job_slice_count: 1
        # A host that is down would be taken for one that answers: facts say who does.
        use_fact_cache: false
        ask_job_type_on_launch: true
        ask_diff_mode_on_launch: true
        ask_variables_on_launch: true
        ask_verbosity_on_launch: true
        ask_limit_on_launch: "{{ item.partial | default(false) }}"
        ask_tags_on_launch: "{{ item.partial | default(false) }}"
        survey_enabled: "{{ item.survey is defined }}"
        survey_spec: "{{ {'name': '', 'description': '', 'spec': item.survey} if item.survey is defined else {} }}"
      loop: "{{ ovn_awx_job_templates }}"
      loop_control:
        label: "{{ item.playbook }}"

    - name: Make the workflow that checks, asks, applies and verifies
      awx.awx.workflow_job_template:
        name: OVN change
        description: Shows what site would change, waits for a yes, does it, and looks whether all agree
        organization: "{{ organization }}"
        ask_variables_on_launch: true

    - name: Make its steps
      awx.awx.workflow_job_template_node:
        workflow_job_template: OVN change
        organization: "{{ organization }}"
        identifier: "{{ item.identifier }}"
        unified_job_template: "{{ item.unified_job_template | default(omit) }}"
        lookup_organization: "{{ organization }}"
        approval_node: "{{ item.approval_node | default(omit) }}"
        job_type: "{{ item.job_type | default(omit) }}"
        diff_mode: "{{ item.diff_mode | default(omit) }}"
        success_nodes: "{{ item.success_nodes | default(omit) }}"
      loop: "{{ ovn_awx_workflow }}"
      loop_control:
        label: "{{ item.identifier }}"
