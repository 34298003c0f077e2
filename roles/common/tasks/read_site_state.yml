# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read which hosts are evacuated and whether the tunnels are encrypted
  overlay.ovn._plan:
    step: plan.role_review.read_site_state
  run_once: true
  delegate_to: "{{ __common_db.host or inventory_hostname }}"
  environment: "{{ lookup('overlay.ovn._settings', 'db.current.credentials') }}"

- name: Find the selected evacuated hosts that the role can configure
  ansible.builtin.include_tasks: inspect_evacuated.yml
  when: lookup('overlay.ovn._settings', 'plan.role_review:Preparation.inspects_hosts')
