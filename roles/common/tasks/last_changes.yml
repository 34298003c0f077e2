# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look which changes this host keeps
  overlay.ovn.undo_history:
    path: "{{ __common_undo_dir }}"
  register: __common_kept_changes

- name: Read the last of them
  ansible.builtin.slurp:
    src: "{{ item }}"
  loop: "{{ (__common_kept_changes.files | map(attribute='path') | sort)[-3:] }}"
  register: __common_last_changes
