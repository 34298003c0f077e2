# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy, test, change and damage the site
  ansible.builtin.import_playbook: ../lab/pytest.yml
  vars:
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/tests/deployed"

- name: Start the instances for the network features
  ansible.builtin.import_playbook: networks/prepare.yml

- name: Replace the networks of the site
  ansible.builtin.import_playbook: networks/document.yml

- name: Test the network features
  ansible.builtin.import_playbook: networks/verify.yml
