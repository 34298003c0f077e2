# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_central: the host to look at. Not in a loop of one task: with one host that is dead, the facts of all others would be lost.
- name: Check that the central host is reachable and has OVN installed
  overlay.ovn.package_facts:
    names: "{{ ['*ovn*-central'] + hostvars[common_central].ovn_central_packages | default([]) }}"
  when: not lookup('overlay.ovn._settings', 'db.candidates').found
  run_once: true
  delegate_to: "{{ common_central }}"
  delegate_facts: true
  ignore_unreachable: true
  # Else a host that is dead ends the run of a task that runs once, though it is ignored.
  ignore_errors: true  # noqa: ignore-errors
