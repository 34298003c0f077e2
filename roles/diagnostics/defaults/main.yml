# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_from: ""
ovn_to: ""
ovn_graph: ovn.html
ovn_graph_source: databases
ovn_graph_view: logical
ovn_status_outside: ""
ovn_support: "{{ 'ovn-support-%Y-%m-%d-%H%M%S.tar.gz' | strftime }}"
