# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Renew the certificates of the interconnection databases and install this site's current CA
  ansible.builtin.import_tasks: services.yml
  vars:
    interconnect_action: renew

# A host may have failed since the playbook began. The others are updated first, so that they accept this site's new certificates.
- name: Fail if an interconnection database host missed the rotation
  ansible.builtin.fail:
    msg: >-
      The interconnection database hosts {{ __interconnect_settings.missed | join(', ') }} became unreachable during the rotation, and
      still trust this site's previous CA. Run the playbook overlay.ovn.site as soon as they are reachable.
  when: __interconnect_settings.missed | length > 0 and not __interconnect_settings.force
  run_once: true
