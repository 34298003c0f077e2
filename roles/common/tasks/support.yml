# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Refuse a folder that is not there
  ansible.builtin.assert:
    that: __common_support | dirname is directory
    fail_msg: >-
      There is no folder {{ __common_support | dirname }} for the archive. Make it, or name a file elsewhere with -e ovn_support=FILE.
      Nothing was changed.
    quiet: true
  run_once: true

- name: Have each host tell of itself
  ansible.builtin.script:
    cmd: support.sh {{ 'central' if inventory_hostname in __common_central_hosts else '' }}
    executable: /bin/sh
  register: __common_gathered
  environment: "{{ __common_credentials | combine(__common_databases) }}"
  vars:
    __common_databases:
      OVN_NB_DB: "{{ [ovn_northbound_connection | default([])] | flatten | join(',') }}"
      OVN_SB_DB: "{{ [ovn_southbound_connection | default([])] | flatten | join(',') }}"
  # Its secrets are in it until the archive is made.
  no_log: true
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  check_mode: false

- name: Refuse an archive of nothing
  ansible.builtin.assert:
    that: __common_silent | length < ansible_play_hosts_all | length
    fail_msg: "None of the hosts answers: {{ reasons | unique | join('; ') }}"
    quiet: true
  run_once: true
  vars:
    reasons: "{{ __common_silent | map('extract', hostvars, '__common_gathered') | map(attribute='msg', default='no word') }}"

- name: Look where the databases are
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  when: inventory_hostname in __common_central_hosts and inventory_hostname not in __common_silent
  failed_when: false
  ignore_unreachable: true

- name: Ask the databases for chassis, networks and NICs
  overlay.ovn.networks_info:
    nb_connection: "{{ __common_northbound }}"
    sb_connection: "{{ __common_southbound }}"
  register: __common_seen
  run_once: true
  delegate_to: "{{ __common_northbound_host }}"
  environment: "{{ __common_credentials }}"
  ignore_unreachable: true
  # Databases that do not answer are why somebody wants help.
  ignore_errors: true  # noqa: ignore-errors

# The archive is the answer, as other playbooks' text is. So it is written in a check run, too, and is no change.
- name: Keep the archive on the controller
  ansible.builtin.shell:
    # A file that is there would keep its mode.
    cmd: umask 077 && rm -f "$ARCHIVE" && base64 --decode > "$ARCHIVE" && echo "$ARCHIVE"
    stdin: "{{ hostvars | overlay.ovn.support(ansible_play_hosts_all, __common_seen, __common_system_ids.values()) }}"
  register: __common_kept
  environment:
    ARCHIVE: "{{ __common_support }}"
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false  # An inventory variable would override the keyword.
  changed_when: false
  check_mode: false

- name: Say where it is
  ansible.builtin.debug:
    msg: >-
      {{ __common_kept.stdout }} is for who helps you. Its INDEX.txt says what each file is, what is missing, and what was blanked.
      {{ 'No answer from ' ~ __common_silent | join(', ') ~ '.' if __common_silent else '' }}
  run_once: true
