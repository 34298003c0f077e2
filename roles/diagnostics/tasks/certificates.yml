# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the expiry dates of the host's certificates
  overlay.ovn.pki_info:
  register: __diagnostics_certificates
  ignore_errors: true
  ignore_unreachable: true
