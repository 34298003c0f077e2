# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write the DNS zone files
  overlay.ovn.network_zone:
    name: "{{ item.name }}"
    path: "{{ item.path }}"
    dns_nameservers: "{{ item.dns_nameservers }}"
    dns_contact: "{{ item.dns_contact | default(omit) }}"
    network_nat: "{{ item.network_nat | default(omit) }}"
    records: "{{ item.records | default(omit) }}"
    nb_connection: "{{ __common_db.northbound }}"
  loop: "{{ __dns_zone_plan.zones }}"
  loop_control:
    label: "{{ item.name }}"
  environment: "{{ __common_db.credentials }}"
  notify: Reload NSD

- name: Configure NSD
  overlay.ovn._builtin:
    module: template
    args:
      src: nsd.conf.j2
      dest: "{{ __dns_zone_settings.configuration }}"
      owner: root
      group: nsd
      mode: "0640"
      validate: nsd-checkconf %s
    change: write {{ __dns_zone_settings.configuration }}
  vars:
    dns_zone_zones: "{{ lookup('overlay.ovn._settings', 'features.dns_zone.settings:DnsZone.zones') }}"
  # The file contains keys.
  diff: false
  notify: Restart NSD

- name: Store the zone options, delete obsolete zone files and start NSD
  overlay.ovn._host_config:
    config:
      files: "{{ __dns_zone_plan.files }}"
      units: [{name: nsd, enabled: true}]

- name: Restart or reload NSD if its configuration or zones changed
  ansible.builtin.meta: flush_handlers
