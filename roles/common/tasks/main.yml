# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every role depends on this one, so playbooks that only list roles detect the site too.
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.include_tasks: detect_site.yml
  when:
    - not __common_site
    - __common_central_hosts | length > 0 and not common_offline | default(false)
    - common_configures_hosts | default(false) or not __common_external
  run_once: true
