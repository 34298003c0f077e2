# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start one more host
  ansible.builtin.import_playbook: ../lab/create.yml

- name: Start the instances
  ansible.builtin.import_playbook: ../lab/prepare.yml

- name: Lay the hosts out
  hosts: ovn_chassis
  gather_facts: false
  tasks:
    - name: As RHEL's packages do, or a vendor
      ansible.builtin.script:
        cmd: "{{ 'like-rhel' if 'like_rhel' in group_names else 'like-a-vendor ' ~ lab_underlay }}"
      changed_when: true
