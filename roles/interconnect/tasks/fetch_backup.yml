# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# interconnect_fetch_dir: the directory on the controller into which the central role has fetched its backup.
# The database hosts hold the same data, so the copy comes from the first one.
- name: Fetch the interconnection backup files and verify their checksums
  overlay.ovn._builtin:
    module: fetch
    args:
      src: "{{ __interconnect_backed.results[0].path }}/{{ item }}"
      dest: "{{ ['.' | realpath, interconnect_fetch_dir | string | expanduser, __central_backup | string] | path_join }}/"
      flat: true
    change: copy {{ item }} to the controller
  loop: [ovn_ic_nb_db.db, ovn_ic_sb_db.db]
  delegate_to: "{{ __interconnect_backed.results[0].item }}"
  run_once: true
