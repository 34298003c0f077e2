# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Alias of the entry point return_to_service.
- name: Add the host back to its HA chassis groups
  ansible.builtin.import_tasks: return_to_service.yml
