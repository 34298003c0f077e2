# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Copy the history of network changes to all central hosts
  overlay.ovn._copy_history:
    path: "{{ lookup('overlay.ovn._settings', 'run.undo_dir') }}"
    keep: "{{ lookup('overlay.ovn._settings', 'run.undo_keep') }}"
  loop: "{{ query('overlay.ovn._settings', 'settings.history:History.route') | flatten }}"
  delegate_to: "{{ item }}"
  run_once: true
