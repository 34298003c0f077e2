# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the lab
  hosts: localhost
  gather_facts: false
  strategy: "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tasks:
    - name: Delete the containers
      overlay.ovn._lab:
        step: destroy
