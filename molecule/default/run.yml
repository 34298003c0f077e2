# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Run a playbook over SSH from the unprivileged controller
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the playbook {{ lab_playbook }}
      ansible.builtin.command:
        argv: ["{{ playbook_dir }}/controller", playbook, "{{ lab_playbook }}"]
      register: lab_run
      changed_when: lab_run.stdout is search(' changed=[1-9]')
      failed_when: false

    - name: Show the playbook output
      ansible.builtin.debug:
        msg: "{{ (lab_run.stdout_lines + lab_run.stderr_lines) | select | reject('match', 'skipping:') }}"

    - name: Verify that the playbook succeeded
      ansible.builtin.assert:
        that: lab_run.rc == 0 and lab_run.stdout is search('host1 +. ok=[1-9]')
        fail_msg: "{{ lab_run.stdout_lines | select('match', 'fatal:|failed:|.ERROR') | list + lab_run.stderr_lines }}"
        quiet: true
