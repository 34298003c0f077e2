# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# central_trying: whether it is only seen that it can be done.
- name: Create the standalone databases that bootstrap the new cluster
  check_mode: "{{ ansible_check_mode or central_trying }}"
  when: not __central_pending
  vars:
    own: "{{ __central_rebuild.sources | selectattr('host', 'equalto', inventory_hostname) }}"
  block:
    - name: "Restore the databases from the backup{{ ' (dry run)' if central_trying else '' }}"
      overlay.ovn.database_restore:
        name: "{{ item.name }}"
        src: "{{ item.src }}"
        convert: "{{ ovn_restore_convert | default(omit) }}"
        force: true
      loop: "{{ own | selectattr('src') }}"
      loop_control:
        label: "{{ item.name }}"

    - name: "Convert the most recent RAFT log to a standalone database{{ ' (dry run)' if central_trying else '' }}"
      overlay.ovn.cluster_member:
        name: "{{ item }}"
        state: standalone
        force: true
      loop: "{{ own | rejectattr('src') | map(attribute='name') }}"
