# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure or remove tunnel encryption
  ansible.builtin.include_tasks:
    file: "{{ 'absent.yml' if ovn_state | default('present') == 'absent' else 'present.yml' }}"
