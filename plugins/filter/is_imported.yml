# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: is_imported
  short_description: (internal) Check whether a playbook was imported by another playbook
  version_added: 0.1.0
  description:
    - Detects C(import_playbook), so that an imported playbook does not reject C(--tags) or C(--limit) values that are meant for other
      plays.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - Directory of the playbook, usually C(playbook_dir).
      type: path
      required: true

EXAMPLES: |
  - name: Reject --limit unless the playbook was imported
    ansible.builtin.assert:
      that: ansible_limit is not defined or playbook_dir | overlay.ovn.is_imported

RETURN:
  _value:
    description:
      - True if the C(ansible-playbook) command line names no playbook in the given directory.
    type: bool
