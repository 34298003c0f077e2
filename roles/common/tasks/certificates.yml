# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look when the certificates of this host end
  overlay.ovn.pki_info:
  register: __common_certificates
