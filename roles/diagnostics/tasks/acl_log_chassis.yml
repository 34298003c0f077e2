# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the ACL log entries of the chassis
  overlay.ovn.acl_log_info:
    path: "{{ ovn_acl_log_path }}"
    names: "{{ __diagnostics_acl_query.options.names }}"
    endpoints: "{{ __diagnostics_acl_query.options.endpoints }}"
    since: "{{ __diagnostics_acl_query.options.since }}"
    until: "{{ __diagnostics_acl_query.options.until }}"
    limit: "{{ __diagnostics_acl_query.options.limit }}"
  register: __diagnostics_acl_log
  failed_when: false
  ignore_unreachable: true
