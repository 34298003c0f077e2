# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ansible_connection: ansible.builtin.ssh
ansible_python_interpreter: /opt/python/bin/python3
ovn_encap_ip: "{{ ansible_facts.bond1.ipv4.address }}"
