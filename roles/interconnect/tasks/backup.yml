# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Back up the interconnection databases and verify the backup
  overlay.ovn.database_backup:
    interconnect: true
    folder: "{{ __common_run.backup_dir | regex_replace('/+$', '') }}-interconnect"
    name: "{{ __central_backup | default(omit) }}"
    keep: "{{ ovn_central_backup_keep | default(omit) }}"
    compact: "{{ ovn_central_compact | default(omit) }}"
  loop: "{{ interconnect_backup_hosts | default(__interconnect_settings.database_hosts) }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __interconnect_backed
