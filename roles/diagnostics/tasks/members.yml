# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the RAFT status of the local databases
  overlay.ovn.cluster_info:
  register: __diagnostics_members
  ignore_errors: true
  ignore_unreachable: true
