# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The inventories name the upstream router as their DNS server.
- name: Start the lab's DNS server
  hosts: lab_outside
  gather_facts: false
  tasks:
    - name: Start the DNS server unless it runs
      ansible.builtin.shell:
        cmd: >-
          cat > /run/resolver.py && { systemctl is-active lab-resolver ||
          systemd-run --collect --unit=lab-resolver python3 /run/resolver.py 198.18.0.1 198.18.1.1 fd42:18:1::1; }
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/../../extensions/lab/resolver.py') }}"
      register: lab_resolver
      changed_when: lab_resolver.stdout != 'active'
