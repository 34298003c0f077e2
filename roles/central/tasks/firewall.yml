# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Make the folder of the rules
  ansible.builtin.file:
    path: "{{ __central_firewall | dirname }}"
    state: directory
    mode: "0755"
  when: __central_here.guarded is none

- name: Write who may reach the inner ports of the databases
  ansible.builtin.template:
    src: central-firewall.nft.j2
    dest: "{{ __central_firewall }}"
    mode: "0644"
    validate: /usr/sbin/nft --check --file %s
    # From where a host connects that does not answer now, only the old file knows.
    force: "{{ __central_plan.moves or __central_looked.results | selectattr('unreachable', 'defined') | length == 0 }}"
  register: __central_rules

# The kernel comes last: a run that ends before has not been done.
- name: Put these rules into force
  when: __central_rules is changed or not __central_here.guarded
  block:
    - name: Make the folders for additions to units
      ansible.builtin.file:
        path: "{{ item | dirname }}"
        state: directory
        mode: "0755"
      loop: "{{ __central_firewall_units }}"

    - name: Have them loaded before the database starts, and after the host's own
      ansible.builtin.template:
        src: "{{ item | basename }}.j2"
        dest: "{{ item }}"
        mode: "0644"
      loop: "{{ __central_firewall_units }}"

    - name: Tell systemd
      ansible.builtin.systemd_service:
        daemon_reload: true
      # For a check run, which leaves the next task out.
      changed_when: true

    - name: Load them now
      ansible.builtin.command:
        argv: [/usr/sbin/nft, --file, "{{ __central_firewall }}"]
      changed_when: true
