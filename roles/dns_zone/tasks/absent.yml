# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether NSD is installed
  overlay.ovn._packages:
    names: "{{ __dns_zone_settings.packages }}"
    install: false

- name: Stop serving the DNS zones
  overlay.ovn._host_config:
    config:
      files:
        - path: "{{ __dns_zone_settings.configuration }}"
        - path: "{{ __dns_zone_settings.folder }}"
      units:
        - {name: nsd, state: restarted, triggers: ["{{ __dns_zone_settings.configuration }}"]}
  when:
    - not __dns_zone_settings.lacks_nsd
    # A planned removal of the feature ends only the automatic updates.
    - __common_step.entry | default('') != 'absent'

- name: Stop updating the DNS zones automatically
  overlay.ovn._host_config:
    config:
      files: [{path: "{{ __dns_zone_settings.manifest_path }}"}]
  when: __common_step.entry | default('') == 'absent'
