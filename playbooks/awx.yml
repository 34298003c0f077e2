# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Create AWX job templates for the playbooks of this collection, with the projects, inventory, credential types and workflow that they need
# (defined in vars/awx.yml). Requires the awx.awx collection and the environment variables CONTROLLER_HOST and CONTROLLER_OAUTH_TOKEN.
#   -e ovn_awx_image=IMAGE            execution environment image, built from execution-environment.yml (required)
#   -e ovn_awx_inventory_url=URL      Git repository that contains your inventory (required)
#   -e ovn_awx_playbooks_url=URL      Git repository that contains this collection
# Optional variables:
#   ovn_awx_playbooks_branch          branch, tag or commit of the collection; use the one that the image was built from
#   ovn_awx_image_pull                when AWX pulls the image: always (default), missing or never
#   ovn_awx_inventory_path            inventory file or directory in its repository (default: inventory.yml)
#   ovn_awx_inventory_credential      name of the AWX source control credential for the inventory repository
#   ovn_awx_credentials               names of the AWX credentials (machine, vault, OVN) to attach to every job template
#   ovn_awx_variables                 extra variables for every job template, such as ovn_central_group
#   ovn_awx_organization              AWX organization (default: Default)
# Jobs take playbooks from the project, but roles and modules from the image. After updating the collection, rebuild and push the image,
# then run this playbook again to synchronize the project.
- name: Configure AWX for OVN
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [always]
  vars_files: [vars/awx.yml]
  vars:
    ansible_become: false
    organization: "{{ ovn_awx_organization | default('Default') }}"
  tasks:
    - name: Check that ovn_awx_image and ovn_awx_inventory_url are set
      ansible.builtin.assert:
        that: ovn_awx_image | default('') | length > 0 and ovn_awx_inventory_url | default('') | length > 0
        fail_msg: >-
          Set the execution environment image and the inventory's Git repository: -e ovn_awx_image=IMAGE -e ovn_awx_inventory_url=URL.
          Nothing was changed.
        quiet: true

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
        name: OVN
        organization: "{{ organization }}"
        image: "{{ ovn_awx_image }}"
        pull: "{{ ovn_awx_image_pull | default('always') }}"

    - name: Create and synchronize the AWX project for the playbooks
      awx.awx.project:
        name: OVN playbooks
        organization: "{{ organization }}"
        scm_type: git
        scm_url: "{{ ovn_awx_playbooks_url | default('https://github.com/overlay-ovn/overlay.ovn.git') }}"
        scm_branch: "{{ ovn_awx_playbooks_branch | default('') }}"
        update_project: true

    - name: Create the AWX project for the inventory repository
      awx.awx.project:
        name: OVN inventory
        organization: "{{ organization }}"
        scm_type: git
        scm_url: "{{ ovn_awx_inventory_url }}"
        credential: "{{ ovn_awx_inventory_credential | default(omit) }}"
        scm_update_on_launch: true

    - name: Create the AWX inventory
      awx.awx.inventory:
        name: OVN
        organization: "{{ organization }}"

    - name: Create an inventory source that is synchronized before each job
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

    - name: Create a job template for each playbook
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
        # A job slice would mistake its share of the hosts for the whole inventory.
        job_slice_count: 1
        # Cached facts would make an unreachable host appear reachable.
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

    - name: Create the AWX workflow that applies changes after approval
      awx.awx.workflow_job_template:
        name: OVN change
        description: Preview changes in check mode, wait for approval, apply the changes, and check for drift
        organization: "{{ organization }}"
        ask_variables_on_launch: true

    # Given approval_node and success_nodes together, the module also tries to link the approval template, and fails with HTTP 404.
    - name: Create the approval nodes of the AWX workflow
      awx.awx.workflow_job_template_node:
        workflow_job_template: OVN change
        organization: "{{ organization }}"
        identifier: "{{ item.identifier }}"
        approval_node: "{{ item.approval_node }}"
      loop: "{{ ovn_awx_workflow | selectattr('approval_node', 'defined') }}"
      loop_control:
        label: "{{ item.identifier }}"

    - name: Add the jobs to the AWX workflow and define their order
      awx.awx.workflow_job_template_node:
        workflow_job_template: OVN change
        organization: "{{ organization }}"
        identifier: "{{ item.identifier }}"
        unified_job_template: "{{ item.unified_job_template | default(omit) }}"
        lookup_organization: "{{ organization }}"
        job_type: "{{ item.job_type | default(omit) }}"
        diff_mode: "{{ item.diff_mode | default(omit) }}"
        extra_data: "{{ item.extra_data | default(omit) }}"
        success_nodes: "{{ item.success_nodes | default(omit) }}"
      loop: "{{ ovn_awx_workflow }}"
      loop_control:
        label: "{{ item.identifier }}"
