# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run before anything is written, over the whole inventory, whichever hosts the run is limited to.
- name: Require a unique system ID and tunnel address for each chassis
  ansible.builtin.fail:
    msg: "{{ __chassis_faults }}"
  when: __chassis_faults | length > 0
  run_once: true
  vars:
    __chassis_faults: "{{ __common_identities | overlay.ovn.chassis_faults(__common_db.southbound | length > 0) }}"
