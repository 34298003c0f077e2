# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Post what happens to the webhook of a chat, as {"text": …}, but for ports, which come and go with their instances:
#   ansible-rulebook --rulebook overlay.ovn.notify --inventory inventory.yml --env-vars OVN_NB_DB,OVN_WEBHOOK
# OVN_NB_DB and OVN_SB_DB say where the databases listen; status.yml says which files they ask for.
- name: OVN's news
  # Once, and from here: localhost need not be in the inventory.
  hosts: all[0]
  sources:
    - overlay.ovn.ovn:
        nb_connection: "{{ OVN_NB_DB }}"
        heartbeat: "{{ OVN_HEARTBEAT | default(60) }}"
  rules:
    - name: Tell of it
      condition: event.event not in ["port_up", "port_down"]
      action:
        run_module:
          name: ansible.builtin.uri
          extra_vars:
            ansible_connection: local
            ansible_become: false
            ansible_python_interpreter: python3
          module_args:
            url: "{{ OVN_WEBHOOK }}"
            method: POST
            body_format: json
            body:
              # Names are anybody's, and Ansible would take a template for one.
              text: >-
                OVN: {{ event.event }}{% for name, value in event | dictsort if name not in ['event', 'meta'] %}
                {{ name }}={{ value | string | regex_replace('[^A-Za-z0-9 .,:_-]', '?') }}{% endfor %}
