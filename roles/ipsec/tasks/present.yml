# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read whether the site encrypts its tunnels
  overlay.ovn._plan:
    step: plan.stored.membership
  run_once: true
  delegate_to: "{{ __common_db.host or inventory_hostname }}"
  environment: "{{ __common_db.credentials }}"
  when:
    - __common_play is not defined or 'chassis' not in lookup('overlay.ovn._settings', 'stored.membership')
    - not __common_db.missing

# The site playbook has validated the hosts already, but the databases may have been started since.
- name: Validate the IPsec settings
  ansible.builtin.include_tasks:
    file: "{{ 'plan.yml' if __common_play is defined else 'validate.yml' }}"

# For a nested import_tasks, ansible-core 2.16 evaluates the file name again without a host. It still knows the loop variable.
- name: Enable or disable tunnel encryption
  ansible.builtin.include_tasks: "{{ __ipsec_file }}"
  loop: ["{{ 'enable.yml' if __ipsec_plan.wanted else 'disable.yml' }}"]
  loop_control:
    loop_var: __ipsec_file
