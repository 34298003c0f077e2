# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Take a host that has died out of service, so that no gateway goes back to it before somebody has looked, and run the playbook restore:
#   ansible-rulebook --rulebook overlay.ovn.evacuate --inventory inventory.yml --env-vars OVN_NB_DB
# OVN_NB_DB and OVN_SB_DB say where the databases listen; status.yml says which files they ask for. The chassis have to be called as their
# hosts, as they are without ovn_system_id. One that was shut down in good order is left alone, and so is a network's last gateway.
- name: OVN's chassis
  hosts: all
  sources:
    - overlay.ovn.ovn:
        nb_connection: "{{ OVN_NB_DB }}"
        heartbeat: "{{ OVN_HEARTBEAT | default(60) }}"
  rules:
    - name: Evacuate it
      # Chassis name themselves, and Ansible would take a template for one.
      condition: event.event == "chassis_lost" and event.heartbeat == true and event.chassis is not regex("[^A-Za-z0-9._-]")
      action:
        run_playbook:
          name: overlay.ovn.evacuate
          extra_vars:
            ovn_hosts: "{{ event.chassis }}"
