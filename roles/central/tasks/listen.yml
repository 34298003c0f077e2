# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The leader's Unix socket may be the only way to reach a database.
- name: Configure the TLS listeners of the databases
  overlay.ovn._listeners:
    listeners: "{{ __central_plan.listeners[item] }}"
  loop: "{{ __central_plan.listeners | list }}"
  delegate_to: "{{ item }}"
  run_once: true
