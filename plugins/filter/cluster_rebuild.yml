# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: cluster_rebuild
  short_description: (internal) Select the data from which to rebuild the OVN databases
  version_added: 0.1.0
  description:
    - Selects a backup to restore or, after quorum loss, the RAFT member with the longest log.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: backups, asked
  options:
    _input:
      description:
        - The results of a loop of M(overlay.ovn.cluster_info) over all central hosts.
      type: list
      elements: dict
      required: true
    backups:
      description:
        - Backup files by host, as returned by C(ansible.builtin.find). If omitted, the member with the longest RAFT log is selected.
      type: dict
    asked:
      description:
        - Name of the backup to restore, or V(last) for the newest backup.
      type: str
      default: ""

EXAMPLES: |
  - name: Select the data from which to rebuild the OVN databases
    ansible.builtin.debug:
      msg: "{{ cluster_info.results | overlay.ovn.cluster_rebuild }}"

RETURN:
  _value:
    description:
      - C(faults) is an error message, or an empty string if there are no errors.
      - C(sources) contains, for each database, its C(name), the source C(host), the backup file (C(src)) and a description of the possible
        data loss (C(text)).
    type: dict
