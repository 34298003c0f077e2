# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Create AWX job templates for the playbooks of this collection, with the projects, inventory, credential types and workflow that they need
# (defined in vars/awx.yml). Requires the awx.awx collection and the environment variables CONTROLLER_HOST and CONTROLLER_OAUTH_TOKEN.
#   -e ovn_awx_image=IMAGE            execution environment image, built from execution-environment.yml (required)
#   -e ovn_awx_inventory_url=URL      Git repository that contains your inventory (required)
#   -e ovn_awx_playbooks_url=URL      Git repository that contains this collection (required, unless the AWX project has one)
# docs/docsite/rst/guide_playbook_variables.rst describes the other variables.
# Jobs take playbooks from the project, but roles and modules from the image. After updating the collection, rebuild and push the image,
# then run this playbook again to synchronize the project.
- name: Configure AWX for OVN
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tags: [always]
  vars_files: [vars/awx.yml]
  vars:
    ansible_become: false
    organization: "{{ ovn_awx_organization | default('Default') }}"
    __awx_name: "{{ ovn_awx_name | default('OVN') }}"
  tasks:
    - name: Check that ovn_awx_image and ovn_awx_inventory_url are set
      ansible.builtin.assert:
        that: ovn_awx_image | default('') | length > 0 and ovn_awx_inventory_url | default('') | length > 0
        fail_msg: >-
          Set the execution environment image and the inventory's Git repository: -e ovn_awx_image=IMAGE -e ovn_awx_inventory_url=URL.
          Nothing was changed.
        quiet: true

    - name: Validate the variables against the objects in AWX
      overlay.ovn._plan:
        step: plan.awx.objects
        organizations: >-
          {{ query(api, 'organizations', query_params={'id' if (organization | string).isdecimal() else 'name': organization}) }}
        execution_environments: "{{ query(api, 'execution_environments', query_params={'name': __awx_name}) }}"
        inventories: "{{ query(api, 'inventories', query_params={'name': __awx_name}) }}"
        inventory_sources: "{{ query(api, 'inventory_sources', query_params={'name': __awx_name}) }}"
        projects: "{{ query(api, 'projects', query_params=prefixed, return_all=true, max_objects=100000) }}"
        job_templates: "{{ query(api, 'job_templates', query_params=prefixed, return_all=true, max_objects=100000) }}"
        workflow_job_templates: "{{ query(api, 'workflow_job_templates', query_params={'name': __awx_name ~ ' change'}) }}"
        credentials: "{{ query(api, 'credentials', query_params={'page_size': 200}, return_all=true, max_objects=100000) }}"
      vars:
        api: awx.awx.controller_api
        prefixed: {name__startswith: "{{ __awx_name }} ", page_size: 200}
      register: __awx

    - name: Create the OVN credential types
      awx.awx.credential_type:
        name: "{{ item.name }}"
        description: "{{ item.description }}"
        kind: cloud
        inputs: "{{ item.inputs }}"
        injectors: "{{ item.injectors }}"
      loop: "{{ ovn_awx_credential_types }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Create the OVN execution environment
      awx.awx.execution_environment:
        name: "{{ __awx_name }}"
        # AWX cannot assign an organization to an existing execution environment.
        organization: "{{ omit if __awx.has_environment else organization }}"
        credential: "{{ ovn_awx_registry_credential | default(omit) }}"
        image: "{{ ovn_awx_image }}"
        pull: "{{ ovn_awx_image_pull | default('always') }}"

    - name: Create and synchronize the AWX project for the playbooks
      awx.awx.project:
        name: "{{ __awx_name }} playbooks"
        organization: "{{ organization }}"
        scm_type: git
        scm_url: "{{ ovn_awx_playbooks_url | default(omit, true) }}"
        scm_branch: "{{ ovn_awx_playbooks_branch | default('' if ovn_awx_playbooks_url | default('') else omit) }}"
        credential: "{{ ovn_awx_playbooks_credential | default(omit) }}"
        update_project: true

    - name: Create the AWX project for the inventory repository
      awx.awx.project:
        name: "{{ __awx_name }} inventory"
        organization: "{{ organization }}"
        scm_type: git
        scm_url: "{{ ovn_awx_inventory_url }}"
        scm_branch: "{{ ovn_awx_inventory_branch | default(omit) }}"
        credential: "{{ ovn_awx_inventory_credential | default(omit) }}"
        scm_update_on_launch: true

    - name: Create the AWX inventory
      awx.awx.inventory:
        name: "{{ __awx_name }}"
        organization: "{{ organization }}"

    - name: Create an inventory source that is synchronized before each job
      awx.awx.inventory_source:
        name: "{{ __awx_name }}"
        inventory: "{{ __awx_name }}"
        organization: "{{ organization }}"
        source: scm
        source_project: "{{ __awx_name }} inventory"
        source_path: "{{ __awx.source.source_path }}"
        source_vars: "{{ __awx.source.source_vars }}"
        execution_environment: "{{ __awx_name }}"
        overwrite: true
        overwrite_vars: true
        update_on_launch: true

    - name: Create a job template for each playbook
      awx.awx.job_template:
        name: "{{ item.name }}"
        description: "{{ item.description }}"
        organization: "{{ organization }}"
        project: "{{ __awx_name }} playbooks"
        playbook: playbooks/{{ item.playbook }}.yml
        inventory: "{{ __awx_name }}"
        execution_environment: "{{ __awx_name }}"
        credentials: "{{ item.credentials | default(omit) }}"
        extra_vars: "{{ ovn_awx_variables | default(omit) }}"
        job_type: run
        # A job slice would mistake its share of the hosts for the whole inventory.
        job_slice_count: 1
        # Cached facts would make an unreachable host appear reachable.
        use_fact_cache: false
        ask_job_type_on_launch: true
        ask_diff_mode_on_launch: true
        ask_variables_on_launch: "{{ item.asks_variables }}"
        ask_verbosity_on_launch: true
        ask_limit_on_launch: "{{ item.partial | default(false) }}"
        ask_tags_on_launch: "{{ item.partial | default(false) }}"
        survey_enabled: "{{ item.survey is truthy }}"
        survey_spec: "{{ item.survey }}"
      loop: "{{ __awx.templates }}"
      loop_control:
        label: "{{ item.playbook }}"

    - name: Create the AWX workflow that applies changes after approval
      awx.awx.workflow_job_template:
        name: "{{ __awx_name }} change"
        description: Preview changes in check mode, wait for approval, apply the changes, and verify that none remain
        organization: "{{ organization }}"
        ask_variables_on_launch: "{{ __awx.workflow.asks_variables }}"
        ask_limit_on_launch: true
        ask_tags_on_launch: true
        survey_enabled: "{{ __awx.workflow.survey_enabled | default(omit) }}"
        survey_spec: "{{ __awx.workflow.survey | default(omit) }}"

    # Given approval_node and success_nodes together, the module also tries to link the approval template, and fails with HTTP 404.
    - name: Create the approval nodes of the AWX workflow
      awx.awx.workflow_job_template_node:
        workflow_job_template: "{{ __awx_name }} change"
        organization: "{{ organization }}"
        identifier: "{{ item.identifier }}"
        approval_node: "{{ item.approval_node }}"
      loop: "{{ __awx.workflow.nodes | selectattr('approval_node', 'defined') }}"
      loop_control:
        label: "{{ item.identifier }}"

    - name: Add the jobs to the AWX workflow and define their order
      awx.awx.workflow_job_template_node:
        workflow_job_template: "{{ __awx_name }} change"
        organization: "{{ organization }}"
        identifier: "{{ item.identifier }}"
        unified_job_template: "{{ item.unified_job_template | default(omit) }}"
        lookup_organization: "{{ organization }}"
        job_type: "{{ item.job_type | default(omit) }}"
        diff_mode: "{{ item.diff_mode | default(omit) }}"
        extra_data: "{{ item.extra_data | default(omit) }}"
        success_nodes: "{{ item.success_nodes | default(omit) }}"
        failure_nodes: "{{ item.failure_nodes | default(omit) }}"
      loop: "{{ __awx.workflow.nodes }}"
      loop_control:
        label: "{{ item.identifier }}"

    - name: Delete the workflow nodes that skipped the approval
      awx.awx.workflow_job_template_node:
        workflow_job_template: "{{ __awx_name }} change"
        organization: "{{ organization }}"
        identifier: "{{ item }}"
        state: absent
      loop: "{{ __awx.workflow.obsolete_nodes }}"

    - name: Delete the job template of the deleted workflow nodes
      awx.awx.job_template:
        name: "{{ item }}"
        organization: "{{ organization }}"
        state: absent
      loop: "{{ __awx.workflow.obsolete_templates }}"
