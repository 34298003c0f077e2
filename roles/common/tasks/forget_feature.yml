# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_feature: the feature whose lines are deleted for all inventories, unless this is a planned step.
- name: Record that the host no longer uses an optional feature
  overlay.ovn._builtin:
    module: lineinfile
    args:
      path: /etc/overlay-ovn/optional-roles
      regexp: "^{{ common_feature ~ '(@.*)?' if common_feature is defined else __common_step.options.pattern }}$"
      state: absent
    change: turn off the feature {{ common_feature | default(__common_step.options.feature) }}
  when: common_feature is defined or __common_step.options.feature not in lookup('overlay.ovn._settings', 'contract.hooks:Hooks.remaining')
