# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Reboot the gateway
  when: inventory_hostname != 'host3'
  block:
    - name: Power the host off and on
      ansible.builtin.command:
        argv: ["{{ inventory_dir }}/../../tools/kernel-lab", reboot, "{{ inventory_hostname[-1] }}"]
      changed_when: true
      delegate_to: localhost

    - name: Wait for the host
      ansible.builtin.wait_for_connection:
        timeout: 400
