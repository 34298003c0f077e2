# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: List the network changes recorded on the host
  overlay.ovn.undo_history:
    path: "{{ lookup('overlay.ovn._settings', 'run.undo_dir') }}"
  register: __diagnostics_kept_changes

- name: Read the three most recently recorded network changes
  ansible.builtin.slurp:
    src: "{{ item }}"
  loop: "{{ (__diagnostics_kept_changes.files | map(attribute='path') | sort)[-3:] }}"
  register: __diagnostics_last_changes
