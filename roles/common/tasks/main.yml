# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every role depends on this one, so playbooks that only list roles detect the site too. The tag hides the task once it has no work.
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.include_tasks: detect_site.yml
  tags: ["{{ ['never'] if lookup('overlay.ovn._settings', 'db.detected') else [] }}"]
  when:
    - not __common_db.detected
    - __common_hosts.central | length > 0 and not common_offline | default(false)
    - common_configures_hosts | default(false) or not __common_db.external
  run_once: true
