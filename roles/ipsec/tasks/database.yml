# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ipsec_enabled: the new state. The external_ids key records the choice for runs in which ovn_ipsec is unset.
- name: Set the IPsec option of the northbound database to {{ ipsec_enabled | lower }}
  overlay.ovn.nb_global:
    ipsec: "{{ ipsec_enabled }}"
    external_ids:
      ovn_ipsec: "{{ none if ovn_state | default('present') == 'absent' else 'enabled' if ipsec_enabled else 'disabled' }}"
    nb_connection: "{{ __common_db.northbound }}"
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
