# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the state of the interconnection databases
  ansible.builtin.import_tasks: read.yml

- name: Require all interconnection database hosts to be reachable
  ansible.builtin.fail:
    msg: >-
      Cannot read the state of the interconnection database hosts {{ __interconnect_settings.missed | join(', ') }}. They would keep
      their certificates and continue to trust this site's previous CA. Run the playbook again when they are reachable. To rotate without
      them, add -e ovn_interconnect_force=true, and run the playbook overlay.ovn.site as soon as they return.
  when: __interconnect_settings.missed | length > 0 and not __interconnect_settings.force
  run_once: true
