# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the BGP settings
  ansible.builtin.fail:
    msg: "{{ __bgp_settings.errors }}"
  when: __bgp_settings.errors | length > 0
