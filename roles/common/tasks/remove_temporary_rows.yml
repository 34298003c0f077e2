# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the temporary rows of gateway changes
  overlay.ovn._handover_ports:
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  run_once: true
  ignore_errors: true  # noqa: ignore-errors
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
