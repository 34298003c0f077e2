# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "Restore the databases from the backup{{ ' (dry run)' if central_trying else '' }}"
  overlay.ovn.database_restore:
    name: "{{ item.name }}"
    src: "{{ item.src }}"
    convert: "{{ ovn_restore_convert | default(omit) }}"
    force: true
  loop: >-
    {{ lookup('overlay.ovn._settings', 'plan.central_rebuild:Rebuild.own') | selectattr('src')
       if __central_sources is not skipped else [] }}
  loop_control:
    label: "{{ item.name }}"

- name: "Convert the most recent RAFT log to a standalone database{{ ' (dry run)' if central_trying else '' }}"
  overlay.ovn.cluster_member:
    name: "{{ item }}"
    state: standalone
    force: true
  loop: >-
    {{ lookup('overlay.ovn._settings', 'plan.central_rebuild:Rebuild.own') | rejectattr('src') | map(attribute='name')
       if __central_sources is not skipped else [] }}
