# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  status:
    short_description: Read the state of the databases
    description:
      - Reads the RAFT cluster, chassis and network state for the C(status) playbook, which then sends test pings and reports the result.
        Run this entry point on the central hosts.
    author:
      - overlay.ovn contributors
    options:
      ovn_status_outside:
        description:
          - Addresses beyond the uplinks that instances should be able to ping, as a list or separated by commas or newlines.
        type: raw
        default: ""
  drift:
    short_description: Report configuration drift
    description:
      - Reports the differences that the earlier plays of the C(drift) playbook found, and fails if there are any.
    author:
      - overlay.ovn contributors
    options: {}
  explain:
    short_description: Trace a connection and explain the result
    description:
      - Traces a connection through the OVN logical flows without sending packets. Run this entry point on the central and chassis hosts.
    author:
      - overlay.ovn contributors
    options:
      ovn_from:
        description:
          - The source of the connection. An instance, network, ACL, port group, port, IP address or V(outside).
        type: raw
        default: ""
      ovn_to:
        description:
          - The target of the connection. An instance, network, ACL, port group, port, IP address or V(outside).
        type: raw
        default: ""
      ovn_port:
        description:
          - The destination port of the connection. If it is omitted, a ping is traced.
        type: raw
      ovn_protocol:
        description:
          - The protocol to trace, one of V(tcp), V(udp), V(sctp) and V(icmp). Defaults to V(tcp) with a port, otherwise V(icmp).
        type: str
  graph:
    short_description: Draw the networks and hosts
    description:
      - Writes a diagram of the network topology to a file on the controller. Run this entry point on the central hosts.
    author:
      - overlay.ovn contributors
    options:
      ovn_graph:
        description:
          - The output file on the controller. The extension C(.svg) selects SVG, C(.md) or C(.mmd) Mermaid, and any other HTML.
        type: str
        default: ovn.html
      ovn_graph_source:
        description:
          - Whether to draw the graph from the OVN V(databases), or from the V(inventory) without contacting any host.
        type: str
        default: databases
      ovn_graph_view:
        description:
          - Whether the graph shows routers and networks (V(logical)) or hosts (V(physical)).
        type: str
        default: logical
  support:
    short_description: Collect a redacted support bundle
    description:
      - Collects logs and OVN state into an archive on the controller. Secrets are redacted; names and addresses are not. Run this entry
        point on the central and chassis hosts.
    author:
      - overlay.ovn contributors
    options:
      ovn_support:
        description:
          - The path of the support bundle on the controller. Defaults to C(ovn-support-DATE.tar.gz) in the working directory.
        type: str
