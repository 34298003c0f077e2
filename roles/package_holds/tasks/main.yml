# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Hold or release the OVN and Open vSwitch packages
  overlay.ovn._package_holds:
    state: "{{ ovn_state | default('present') }}"
