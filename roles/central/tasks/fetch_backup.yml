# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The central hosts hold the same data, so the copy comes from the first host whose backup succeeded.
- name: Copy the backup to the controller
  run_once: true
  vars:
    __central_copy: "{{ ['.' | realpath, ovn_central_backup_fetch_dir | string | expanduser, __central_backup | string] | path_join }}"
  block:
    - name: Create a private directory for the backup on the controller
      overlay.ovn._builtin:
        module: file
        args: {path: "{{ __central_copy }}", state: directory, mode: "0700"}
      delegate_to: localhost
      become: false
      vars:
        ansible_become: false  # An inventory variable would override the keyword.

    - name: Fetch the backup files and verify their checksums
      overlay.ovn._builtin:
        module: fetch
        args: {src: "{{ __central_backed.path }}/{{ item }}", dest: "{{ __central_copy }}/", flat: true}
        change: fetch {{ item }} to {{ __central_copy }}
      loop: [ovnnb_db.db, ovnsb_db.db]
      when: not ansible_check_mode

    - name: Warn if AWX deletes the copy after the job
      overlay.ovn._plan:
        step: plan.summary.check_output_path
        variable: ovn_central_backup_fetch_dir
        path: "{{ __central_copy }}"

    - name: Show the path of the backup on the controller
      ansible.builtin.debug:
        msg: "{{ __central_copy }}"
