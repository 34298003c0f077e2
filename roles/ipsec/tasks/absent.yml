# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Decommissioning removes IPsec from single hosts. A teardown disables it for the whole site.
- name: Check that removing IPsec does not disconnect a chassis
  ansible.builtin.assert:
    that: >-
      __uplink_decommissioned is defined
      or (__common_hosts.chassis is subset(ansible_play_hosts_all) if ovn_state | default('present') == 'absent'
          else ansible_local.ovn_ipsec is not defined or not __common_membership.ipsec.enabled | default(false))
    fail_msg: >-
      IPsec cannot be removed from {{ inventory_hostname }} while other chassis encrypt their tunnels. To remove this chassis, list it in
      the chassis group and run the playbook overlay.ovn.decommission. To disable encryption for the site, set ovn_ipsec: false.
    quiet: true

- name: Disable tunnel encryption
  ansible.builtin.include_tasks: database.yml
  vars:
    ipsec_enabled: false
  when: ovn_state | default('present') == 'absent' and __uplink_decommissioned is not defined and not __common_db.missing

- name: Remove IPsec from the host
  ansible.builtin.import_tasks: remove.yml
