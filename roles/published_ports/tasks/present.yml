# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the ports to publish from the northbound database
  overlay.ovn._plan:
    step: features.published_ports.read
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Publish the ports on the host's addresses
  overlay.ovn.published_ports:
    forwards: "{{ query('overlay.ovn._settings', 'features.published_ports:PublishedPorts.forwards')[0] }}"
