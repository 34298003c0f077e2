# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the directory for DNS zone files
  ansible.builtin.file:
    path: "{{ __dns_zone_folder }}"
    state: directory
    mode: "0755"

- name: Write the DNS zone files
  overlay.ovn.network_zone:
    name: "{{ item.name }}"
    path: "{{ __dns_zone_folder }}/{{ item.name | replace('/', '_') }}.zone"
    dns_nameservers: "{{ item.dns_nameservers }}"
    dns_contact: "{{ item.dns_contact | default(omit) }}"
    network_nat: "{{ item.network_nat | default(omit) }}"
    records: "{{ item.records | default(omit) }}"
    nb_connection: "{{ __common_db.northbound }}"
  loop: "{{ __dns_zone_files }}"
  loop_control:
    label: "{{ item.name }}"
  environment: "{{ __common_db.credentials }}"
  notify: Reload NSD

- name: Configure NSD
  ansible.builtin.template:
    src: nsd.conf.j2
    dest: "{{ __dns_zone_configuration }}"
    owner: root
    group: nsd
    mode: "0640"
    validate: nsd-checkconf %s
  # There are keys in it.
  diff: false
  notify: Restart NSD

- name: List the existing DNS zone files
  ansible.builtin.find:
    paths: "{{ __dns_zone_folder }}"
    patterns: "*.zone"
  register: __dns_zone_found

- name: Delete zone files that are no longer in ovn_dns_zones
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: absent
  loop: "{{ __dns_zone_found.files }}"
  loop_control:
    label: "{{ item.path }}"
  when: item.path | basename not in __dns_zone_files | map(attribute='name') | map('replace', '/', '_') | map('regex_replace', '$', '.zone')

- name: Start NSD
  ansible.builtin.systemd_service:
    name: nsd.service
    state: started
    enabled: true

- name: Restart or reload NSD if its configuration or zones changed
  ansible.builtin.meta: flush_handlers
