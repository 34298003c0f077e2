# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Evacuate a chassis that stops answering heartbeats, so that no gateway fails back to it until you run return_to_service.
#   ansible-rulebook --rulebook overlay.ovn.evacuate --inventory inventory.yml --env-vars OVN_NB_DB
# Set OVN_NB_DB and OVN_SB_DB to the database endpoints. For TLS, also set OVN_CA_CERT, OVN_CERTIFICATE and OVN_PRIVATE_KEY.
# Chassis names must equal inventory host names, as they do unless ovn_system_id is set. A chassis that shut down cleanly is not
# evacuated, nor is the last gateway of a network.
- name: Monitor OVN chassis heartbeats
  hosts: all
  sources:
    - overlay.ovn.ovn:
        nb_connection: "{{ OVN_NB_DB }}"
        heartbeat: "{{ OVN_HEARTBEAT | default(60) }}"
  rules:
    - name: Evacuate the failed chassis
      # A chassis chooses its own name, so reject names that Ansible could evaluate as a template.
      condition: event.event == "chassis_lost" and event.heartbeat == true and event.chassis is not regex("[^A-Za-z0-9._-]")
      action:
        run_playbook:
          name: overlay.ovn.evacuate
          extra_vars:
            ovn_hosts: "{{ event.chassis }}"
