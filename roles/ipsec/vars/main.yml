# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Valid after plan.yml.
__ipsec_plan: "{{ lookup('overlay.ovn._settings', 'features.ipsec.feature:Ipsec') }}"

# The hosts that were asked to send test packets to a new chassis, and that Ansible could connect to.
__ipsec_reachable_senders: "{{ __ipsec_senders.results | reject('unreachable') | map(attribute='item') | list }}"
