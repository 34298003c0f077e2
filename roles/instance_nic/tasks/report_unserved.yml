# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run when all that could be served is.
- name: Verify that all NICs are attached on their configured hosts
  ansible.builtin.assert:
    that: (__instance_nic_left_out + __instance_nic_busy) | length == 0
    fail_msg: >-
      {% if __instance_nic_left_out %}
      {{ __instance_nic_left_out | length }} of {{ __instance_nic_here | length }} NICs of {{ inventory_hostname }} could not be
      attached; the others {{ 'would be' if ansible_check_mode else 'are' }} attached. Fix the cause and run the playbook again. If an
      instance no longer exists, set state: absent for it in ovn_instances.
      {% for each in __instance_nic_left_out %}{{ each.iface_id }}: {{ each.message }} {% endfor %}
      {% endif %}
      {% if __instance_nic_busy %}
      An instance on {{ inventory_hostname }} still uses the interface of {{ __instance_nic_busy | join(', ') }}, so the NIC was not moved.
      Stop the instance or migrate it to its new host, which {{ 'would get' if ansible_check_mode else 'has' }} a port for it. Then run
      the playbook again.
      {% endif %}
    quiet: true
