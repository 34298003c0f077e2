# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run when all that could be served is.
- name: Name the NICs that are not where they should be
  ansible.builtin.assert:
    that: (__instance_nic_left_out + __instance_nic_busy) | length == 0
    fail_msg: >-
      {% if __instance_nic_left_out %}
      {{ __instance_nic_left_out | length }} of {{ __instance_nic_here | length }} NICs of {{ inventory_hostname }} could not be
      attached, the others {{ 'would be' if ansible_check_mode else 'are' }}. Correct the cause and run this again, or mark an instance
      that is gone for good with state: absent in ovn_instances.
      {% for each in __instance_nic_left_out %}{{ each.iface_id }}: {{ each.message }} {% endfor %}
      {% endif %}
      {% if __instance_nic_busy %}
      An instance on {{ inventory_hostname }} still uses the link of {{ __instance_nic_busy | join(', ') }}, so it stays here.
      Stop the instance, or migrate it to where it shall be, which {{ 'gets' if ansible_check_mode else 'has' }} a port for it. Then run
      this again.
      {% endif %}
    quiet: true
