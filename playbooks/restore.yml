# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Alias of return_to_service.yml. To restore a database backup, use central_restore.yml; to roll back a network change, use undo.yml.
- name: Return evacuated hosts to service
  ansible.builtin.import_playbook: return_to_service.yml
