# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the external interfaces and tunnels if OVN is installed
  ansible.builtin.include_tasks: detach.yml
  when: not __common_host.lacks_chassis
