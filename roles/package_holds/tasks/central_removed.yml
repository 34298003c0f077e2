# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Release the package holds
  overlay.ovn._package_holds:
    state: absent

- name: Record that the feature is off
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: forget_feature
  vars:
    common_feature: package_holds
