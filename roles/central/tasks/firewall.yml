# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the directory for the firewall rules
  ansible.builtin.file:
    path: "{{ __central_firewall | dirname }}"
    state: directory
    mode: "0755"
  when: __central_here.guarded is none

- name: Write the firewall rules for the cluster ports
  ansible.builtin.template:
    src: central-firewall.nft.j2
    dest: "{{ __central_firewall }}"
    mode: "0644"
    validate: /usr/sbin/nft --check --file %s
    # From where a host connects that does not answer now, only the old file knows.
    force: "{{ __central_plan.moves or __central_looked.results | selectattr('unreachable', 'defined') | length == 0 }}"
  register: __central_rules

- name: Create the systemd drop-in directories
  ansible.builtin.file:
    path: "{{ item | dirname }}"
    state: directory
    mode: "0755"
  loop: "{{ __central_firewall_units }}"

- name: Install systemd drop-ins that load the firewall rules
  ansible.builtin.template:
    src: "{{ item | basename }}.j2"
    dest: "{{ item }}"
    mode: "0644"
  loop: "{{ __central_firewall_units }}"
  register: __central_drop_ins

# The kernel comes last: a run that ends before has not been done.
- name: Activate the firewall rules
  when: __central_rules is changed or __central_drop_ins is changed or not __central_here.guarded
  block:
    - name: Reload systemd
      ansible.builtin.systemd_service:
        daemon_reload: true
      # For a check run, which leaves the next task out.
      changed_when: true

    - name: Load the firewall rules
      ansible.builtin.command:
        argv: [/usr/sbin/nft, --file, "{{ __central_firewall }}"]
      changed_when: true
