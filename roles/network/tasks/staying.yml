# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What is on a host is what the database says: the inventory may be ahead of it.
- name: Look where the NICs are by now
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_document

- name: Refuse to stop what NICs need that stay
  ansible.builtin.assert:
    that: __network_staying | length == 0
    fail_msg: >-
      {{ __network_staying | join(', ') }} would stay on a host without ovn-controller, and reach nobody. Move these instances first
      (site.yml does it where the inventory gives them another host), or say -e ovn_evacuate_nics=stop. Nothing was changed.
    quiet: true
  run_once: true
