# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Sets __common_site for all hosts and later plays. common_root: whether the playbook needs root on central hosts even without TLS.
- name: Read the configuration of the central hosts
  overlay.ovn.cluster_info:
    configuration_only: true
    options_file: "{{ hostvars[item].ovn_central_options_file | default(ovn_central_options_file) | default(omit) }}"
  loop: >-
    {{ __common_central_hosts
       if hostvars[__common_central_hosts[0]].ovn_manage_services | default(true) | overlay.ovn._bool('ovn_manage_services') else [] }}
  # The first host that uses TLS decides, so the remaining hosts are skipped.
  when: >-
    item == __common_central_hosts[0]
    or not (__common_inspected.skipped | default(false) or __common_inspected.configuration.transport | default('') == 'tls')
  register: __common_inspected
  delegate_to: "{{ item }}"
  run_once: true
  ignore_unreachable: true
  # With run_once, a dead host would otherwise end the run despite ignore_unreachable.
  ignore_errors: true  # noqa: ignore-errors

# The variables of one fixed host are visible in every play and serial batch, also with --limit.
- name: Record the detected TLS setting and a working central host
  ansible.builtin.set_fact:
    __common_detected: >-
      {{ __common_inspected.results | default([]) | overlay.ovn._detect_site(
           __common_new_site_tls,
           ovn_tls | default(none) is none and hostvars[__common_central_hosts[0]].ovn_tls | default(none) is none) }}
  delegate_to: "{{ __common_central_hosts[0] }}"
  delegate_facts: true
  run_once: true

- name: Record whether the OVN databases use TLS
  ansible.builtin.set_fact:
    __common_detected_tls: "{{ __common_site.tls }}"
  run_once: true

- name: Require root privileges on the central hosts
  ansible.builtin.fail:
    msg: Root privileges are required on {{ __common_site.unprivileged | join(', ') }}. {{ __common_become_hint }}
  when:
    - __common_site.unprivileged | length > 0
    - common_root is defined
    - common_root or __common_client_files != '' and ovn_private_key is not defined and ovn_northbound_host is not defined
  run_once: true
