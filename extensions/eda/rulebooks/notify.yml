# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Post OVN events to a chat webhook as {"text": "..."}. Port events are omitted, because every instance start and stop causes one.
#   ansible-rulebook --rulebook overlay.ovn.notify --inventory inventory.yml --env-vars OVN_NB_DB,OVN_WEBHOOK
# Set OVN_NB_DB and OVN_SB_DB to the database endpoints. For TLS, also set OVN_CA_CERT, OVN_CERTIFICATE and OVN_PRIVATE_KEY.
- name: Send notifications about OVN events
  # Run once with a local connection, because localhost may not be in the inventory.
  hosts: all[0]
  sources:
    - overlay.ovn.ovn:
        nb_connection: "{{ OVN_NB_DB }}"
        heartbeat: "{{ OVN_HEARTBEAT | default(60) }}"
  rules:
    - name: Post the event to the webhook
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
              # Names are untrusted, so replace the characters that could form a template.
              text: >-
                OVN: {{ event.event }}{% for name, value in event | dictsort if name not in ['event', 'meta'] %}
                {{ name }}={{ value | string | regex_replace('[^A-Za-z0-9 .,:_-]', '?') }}{% endfor %}
