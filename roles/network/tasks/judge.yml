# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Alias of the entry point validate.
- name: Validate the network and NIC configuration
  ansible.builtin.import_tasks: validate.yml
