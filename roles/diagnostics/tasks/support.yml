# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the directory for the support bundle exists
  ansible.builtin.assert:
    that: __diagnostics_support | dirname is directory
    fail_msg: >-
      The directory {{ __diagnostics_support | dirname }} does not exist. Create it, or choose another path with -e ovn_support=FILE.
      Nothing was changed.
    quiet: true
  run_once: true

- name: Collect diagnostics from each host
  ansible.builtin.script:
    cmd: support.sh {{ 'central' if inventory_hostname in __common_hosts.central else '' }}
    executable: /bin/sh
  register: __diagnostics_gathered
  environment: "{{ __common_db.credentials | combine(__diagnostics_databases) }}"
  vars:
    __diagnostics_databases:
      OVN_NB_DB: "{{ [ovn_northbound_connection | default([])] | flatten | join(',') }}"
      OVN_SB_DB: "{{ [ovn_southbound_connection | default([])] | flatten | join(',') }}"
  # The output is not redacted yet.
  no_log: true
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  check_mode: false

- name: Fail if no host returned diagnostics
  ansible.builtin.assert:
    that: __diagnostics_silent | length < ansible_play_hosts_all | length
    fail_msg: "No host responded: {{ reasons | unique | join('; ') }}"
    quiet: true
  run_once: true
  vars:
    reasons: >-
      {{ __diagnostics_silent | map('extract', hostvars, '__diagnostics_gathered') | map(attribute='msg', default='no output')
         | overlay.ovn._text }}

- name: Gather network facts from the central hosts
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  when: inventory_hostname in __common_hosts.central and inventory_hostname not in __diagnostics_silent
  failed_when: false
  ignore_unreachable: true

- name: Read chassis, networks and NICs from the databases
  overlay.ovn.networks_info:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __diagnostics_seen
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  ignore_unreachable: true
  # The bundle is needed most when the databases are down.
  ignore_errors: true  # noqa: ignore-errors

# The bundle is this playbook's report, so it is also written in check mode and does not count as a change.
- name: Write the support bundle on the controller
  ansible.builtin.shell:
    # An existing file would keep its mode.
    cmd: umask 077 && rm -f "$ARCHIVE" && base64 --decode > "$ARCHIVE" && echo "$ARCHIVE"
    stdin: "{{ hostvars | overlay.ovn.support(ansible_play_hosts_all, __diagnostics_seen, __common_system_ids.values()) }}"
  register: __diagnostics_kept
  environment:
    ARCHIVE: "{{ __diagnostics_support }}"
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false  # An inventory variable would override the keyword.
  changed_when: false
  check_mode: false

- name: Show the path of the support bundle
  ansible.builtin.debug:
    msg: >-
      Wrote the support bundle {{ __diagnostics_kept.stdout }}. Its INDEX.txt lists the included, missing and redacted files.
      {{ 'No response from ' ~ __diagnostics_silent | join(', ') ~ '.' if __diagnostics_silent else '' }}
  run_once: true
