# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run lab_tests with pytest-testinfra and show what it says.
- name: Run the scenario tests
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab_python: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/../lab/python"
  tasks:
    - name: Run the tests
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - pytest
          - -p
          - no:cacheprovider
          - --color=no
          - --rootdir={{ lab_tests | dirname }}
          - --confcutdir={{ lab_tests | dirname }}
          - -q
          - --tb=short
          - -rfE
          - --durations=5
          - "{{ lab_tests }}"
      environment:
        # LAB_ANSIBLE_BIN selects another ansible-core for the playbooks that the tests run.
        PATH: "{{ query('ansible.builtin.env', 'LAB_ANSIBLE_BIN', 'PATH') | select | join(':') }}"
        PYTHONPATH: "{{ ([lab_python] + query('ansible.builtin.env', 'ANSIBLE_COLLECTIONS_PATH', 'PYTHONPATH')) | select | join(':') }}"
      register: lab_pytest
      changed_when: false
      failed_when: false

    - name: Show the pytest output
      ansible.builtin.debug:
        msg: "{{ lab_pytest.stdout_lines + lab_pytest.stderr_lines }}"

    - name: Fail when a test failed, or none ran
      ansible.builtin.assert:
        that: lab_pytest.rc == 0
        fail_msg: "pytest exited with status {{ lab_pytest.rc }}: see above."
        quiet: true
