# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What awx.yml makes in AWX: the words are those of AWX's own API, so a part of this can be pasted there, too.
# Of a question that is not required and not answered, AWX passes nothing, if a text is to have one character at least.

# Templates in here are AWX's, not Ansible's.
ovn_awx_credential_types:
  - name: OVN northbound database
    description: A database that others set up. Tasks speak to it from the execution environment
    inputs:
      fields:
        - {id: northbound, type: string, label: Endpoints, help_text: "ssl:198.18.0.11:6641, or several with commas between them"}
      required: [northbound]
    injectors:
      env: {OVN_NB_DB: !unsafe "{{ northbound }}"}
      extra_vars: {ovn_northbound_connection: !unsafe "{{ northbound }}", ovn_northbound_host: localhost}
  - name: OVN southbound database
    description: A database that others set up
    inputs:
      fields:
        - {id: southbound, type: string, label: Endpoints, help_text: "ssl:198.18.0.11:6642, or several with commas between them"}
      required: [southbound]
    injectors:
      env: {OVN_SB_DB: !unsafe "{{ southbound }}"}
      extra_vars: {ovn_southbound_connection: !unsafe "{{ southbound }}"}
  - name: OVN certificate
    description: What the execution environment shows databases that listen with ssl
    inputs:
      fields:
        - {id: ca_cert, type: string, multiline: true, label: Certificate of the authority to trust}
        - {id: certificate, type: string, multiline: true, label: Certificate}
        - {id: private_key, type: string, multiline: true, secret: true, label: Private key}
        - id: any_host
          type: boolean
          label: Any certificate of the authority will do
          help_text: Those of ovs-pki and MicroOVN name no host.
      required: [ca_cert, certificate, private_key]
    injectors:
      file:
        template.ca_cert: !unsafe "{{ ca_cert }}"
        template.certificate: !unsafe "{{ certificate }}"
        template.private_key: !unsafe "{{ private_key }}"
      env:
        OVN_CA_CERT: !unsafe "{{ tower.filename.ca_cert }}"
        OVN_CERTIFICATE: !unsafe "{{ tower.filename.certificate }}"
        OVN_PRIVATE_KEY: !unsafe "{{ tower.filename.private_key }}"
        OVN_VERIFY_HOST: !unsafe "{{ not any_host }}"

# A job template for each playbook, with questions for what it is told with -e.
ovn_awx_job_templates:
  - playbook: site
    description: From an inventory to packets
    # Can run for some hosts, and for a part of what it does.
    partial: true
    survey:
      - variable: ovn_serial
        question_name: How many hosts at a time?
        question_description: A number or a part, such as 20%, where a change of the chassis or uplinks interrupts traffic. All by default.
        type: text
        min: 1
        required: false
      - variable: ovn_central_force
        question_name: Leave chassis behind that would lose the databases?
        question_description: Such a change is refused by default.
        type: multiplechoice
        choices: &choices ["false", "true"]
        required: false
      - &extra
        variable: ovn_extra
        question_name: Anything beside what the inventory has?
        question_description: YAML, with entries under ovn_networks, ovn_instances and the other lists
        type: textarea
        min: 1
        max: 65536
        required: false
  - playbook: instances
    description: The short way for some instances
    survey:
      - variable: ovn_only
        question_name: Which instances?
        question_description: Their names, with commas or line by line
        type: textarea
        min: 1
        required: true
      - *extra
  - playbook: status
    description: Shows chassis, networks and NICs, and fails where something is wrong
    survey:
      - variable: ovn_status_outside
        question_name: Which addresses outside should instances reach?
        question_description: With commas or line by line
        type: textarea
        min: 1
        required: false
  - playbook: drift
    description: Says what differs from the inventory, and fails where something does
  - playbook: explain
    description: Says whether one reaches the other, and why not
    survey:
      - variable: ovn_from
        question_name: Who begins?
        question_description: An instance, a network, an ACL, a port, an address, or outside
        type: text
        min: 1
        required: true
      - variable: ovn_to
        question_name: Who is to be reached?
        type: text
        min: 1
        required: true
      - variable: ovn_port
        question_name: At which port?
        question_description: Without one it is a ping.
        type: integer
        min: 1
        max: 65535
        required: false
      - variable: ovn_protocol
        question_name: By which protocol?
        question_description: Without one it is tcp where there is a port.
        type: multiplechoice
        choices: [tcp, udp, sctp, icmp]
        required: false
  - playbook: undo
    description: Takes a change of the networks back
    survey:
      - variable: ovn_undo
        question_name: Which change?
        question_description: last, or the name of an earlier one. Without an answer they are shown.
        type: text
        min: 1
        required: false
      - variable: ovn_undo_confirm
        question_name: Do it?
        question_description: It only shows the differences by default.
        type: multiplechoice
        choices: *choices
        required: false
  - playbook: evacuate
    description: Takes hosts out of service until they are restored
    survey:
      - &hosts
        variable: ovn_hosts
        question_name: Which hosts?
        question_description: Their names, with commas or line by line
        type: textarea
        min: 1
        required: true
      - variable: ovn_evacuate_nics
        question_name: What becomes of the NICs of their instances?
        type: multiplechoice
        choices: [keep, stop]
        required: false
      - variable: ovn_evacuate_services
        question_name: What becomes of ovn-controller?
        type: multiplechoice
        choices: [keep, stop]
        required: false
      - &force
        variable: ovn_evacuate_force
        question_name: Even if networks lose their last gateway?
        type: multiplechoice
        choices: *choices
        required: false
  - playbook: restore
    description: Brings hosts back that were taken out of service
    survey:
      - *hosts
  - playbook: decommission
    description: Removes hosts for good
    survey:
      - *hosts
      - variable: ovn_decommission_confirm
        question_name: Do it?
        question_description: It only says what would go by default.
        type: multiplechoice
        choices: *choices
        required: false
      - *force
  - playbook: central_remove
    description: Takes hosts out of the clusters of the databases for good
    survey:
      - *hosts
  - playbook: backup
    description: Backs up the databases
    survey:
      - variable: ovn_central_backup_name
        question_name: Under which name?
        question_description: One with a name stays. Without an answer it is named by its time.
        type: text
        min: 1
        required: false
      - variable: ovn_central_compact
        question_name: Compact the databases afterwards?
        type: multiplechoice
        choices: *choices
        required: false
  - playbook: central_restore
    description: Takes the databases back to a backup
    survey:
      - variable: ovn_restore
        question_name: Which backup?
        question_description: last, or its name. Without an answer they are listed.
        type: text
        min: 1
        required: false
      - &confirm
        variable: ovn_central_confirm
        question_name: Do it?
        question_description: It only says what would be lost by default.
        type: multiplechoice
        choices: *choices
        required: false
  - playbook: central_recover
    description: Begins anew where a cluster has lost too many of its servers
    survey:
      - *confirm
  - playbook: rotate
    description: Replaces keys and certificates
    survey:
      - variable: ovn_rotate
        question_name: The certificates, or their authorities, too?
        type: multiplechoice
        choices: [certificates, authorities]
        required: false
  - playbook: dns
    description: Serves the zones of the networks
    survey:
      - variable: ovn_state
        question_name: Shall the zones be served?
        type: multiplechoice
        choices: [present, absent]
        required: false
  - playbook: graph
    description: Draws the networks and their hosts
    survey:
      - variable: ovn_graph
        question_name: Which file?
        question_description: &file One in a folder of AWX's setting "Paths to expose to isolated jobs"; others go with the job
        type: text
        min: 1
        required: true
  - playbook: support
    description: Gathers what somebody needs who is to help you
    survey:
      - variable: ovn_support
        question_name: Which file?
        question_description: *file
        type: text
        min: 1
        required: true
  - playbook: teardown
    description: Takes away what the inventory names
    survey:
      - variable: ovn_networks_force
        question_name: Even networks with NICs that the inventory does not name?
        type: multiplechoice
        choices: *choices
        required: false
      - variable: ovn_teardown_central
        question_name: The databases, too?
        type: multiplechoice
        choices: *choices
        required: false

# Each step of the workflow leads to the next one if all went well. The last comes first: a step names one that is there.
ovn_awx_workflow:
  - {identifier: verify, unified_job_template: OVN drift}
  - {identifier: apply, unified_job_template: OVN site, job_type: run, success_nodes: [verify]}
  - identifier: approve
    approval_node: {name: "Make these changes?", description: The check run ends with a summary of them.}
    success_nodes: [apply]
  - {identifier: check, unified_job_template: OVN site, job_type: check, diff_mode: true, success_nodes: [approve]}
