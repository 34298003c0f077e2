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
    examples: |
      # Each entry point is a part of the playbook with the same name.
      - name: Check the health of the site
        ansible.builtin.import_playbook: overlay.ovn.status
        vars:
          ovn_status_json: status.json
    options:
      ovn_status_outside:
        description:
          - External IP addresses that the C(status) playbook pings from the instances to test outbound connectivity. Give a list, or a
            string separated by commas or newlines.
        type: raw
        default: ""
      ovn_status_gateway_answers:
        description:
          - Names of the uplinks whose gateway answers pings, so that the C(status) playbook fails if it is silent. For a managed bridge,
            this applies to the host's default gateway, or to the first address in C(ovn_status_outside). Give a list, or a string
            separated by commas.
          - The pings come from logical routers. For an uplink with only provider networks, a silent gateway remains a warning.
        type: raw
        default: ""
        version_added: 0.4.0
      ovn_status_json:
        description:
          - Path on the Ansible controller to which the C(status) playbook writes the results of the health checks as JSON.
        type: str
        default: ""
      ovn_status_ignore:
        description:
          - IDs of the health checks whose findings do not fail the C(status) playbook. Give a list, or a string separated by commas.
        type: raw
        default: ""
      ovn_status_skip:
        description:
          - Names of instances and networks for which the C(status) playbook sends no test packets. Give a list, or a string
            separated by commas.
        type: raw
        default: ""
        version_added: 0.3.0
      ovn_status_tunnel_peers:
        description:
          - The number of chassis, spread across the site, with which each chassis exchanges test frames and path MTU probes. Its active
            gateways and two neighbors in each of its networks are added. V(0) tests all pairs.
        type: int
        default: 32
        version_added: 0.3.0
      ovn_status_probe_routers:
        description:
          - Whether the C(status) playbook sends test packets through each network's router to the uplink's gateway, and tests DHCP
            and DNS on behalf of NICs. This adds temporary OpenFlow flows on the chassis.
        type: bool
        default: true
        version_added: 0.3.0
      ovn_status_wait:
        description:
          - Number of seconds that a daemon or tunnel gets to reconnect or catch up before the C(status) playbook reports it.
        type: int
        default: 10
      ovn_status_backup_max_age:
        description:
          - Maximum age, in hours, of the newest database backup on each central host. V(0) sets no limit.
        type: float
        default: 0
  drift:
    short_description: Report configuration drift
    description:
      - Reports the differences between the inventory and the deployment, and fails if there are any. The earlier plays of the C(drift)
        playbook collect these differences.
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
          - Source of the connection to trace. Give an IP address or the name of an instance, network, ACL, port group or port. V(outside)
            stands for an external host.
        type: raw
        default: ""
      ovn_to:
        description:
          - Destination of the connection to trace. Give an IP address or the name of an instance, network, ACL, port group or port.
            V(outside) stands for an external host. DNS names such as V(pg.db.ovn) also work.
        type: raw
        default: ""
      ovn_port:
        description:
          - Destination port of the connection to trace. If the port is omitted, a ping is traced.
        type: raw
      ovn_protocol:
        description:
          - Protocol of the connection to trace, which can be V(tcp), V(udp), V(sctp) or V(icmp). Defaults to V(tcp) if C(ovn_port) is set,
            and to V(icmp) otherwise.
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
          - Path on the Ansible controller to which the network topology diagram is written. The file extension selects the format. Use
            C(.svg) for SVG, and C(.md) or C(.mmd) for Mermaid. Any other extension produces HTML.
        type: str
        default: ovn.html
      ovn_graph_source:
        description:
          - Source of the data for the topology diagram. V(databases) draws the current contents of the OVN databases. V(inventory) draws
            what the inventory defines, without contacting any host.
        type: str
        default: databases
      ovn_graph_view:
        description:
          - Whether the topology diagram shows routers and networks (V(logical)) or hosts (V(physical)).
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
          - Path on the Ansible controller to which the support bundle, an archive of logs and OVN state, is written. Defaults to
            C(ovn-support-DATE.tar.gz) in the working directory.
        type: str
  acl_log:
    short_description: Show the ACL log entries of all chassis
    description:
      - Collects ACL log entries, sorts them by time and adds ACL and instance names. Run this entry point on the central and chassis hosts.
    author:
      - overlay.ovn contributors
    options:
      ovn_acl_log_acls:
        description:
          - Show only the log entries of these ACLs. Give a list, or a string separated by commas.
        type: raw
        default: ""
      ovn_acl_log_instances:
        description:
          - Show only log entries for packets from or to these instances. Give a list, or a string separated by commas.
        type: raw
        default: ""
      ovn_acl_log_since:
        description:
          - Time of the oldest log entry to show. Give an age such as V(10m), V(2h) or V(1d), or a UTC time such as V(2026-03-01T14:30).
        type: raw
        default: ""
      ovn_acl_log_until:
        description:
          - Time of the newest log entry to show, as an age or a UTC time.
        type: raw
        default: ""
      ovn_acl_log_limit:
        description:
          - Maximum number of log entries to show, up to V(100000). If more entries match, the newest ones are shown.
        type: int
        default: 100
      ovn_acl_log_format:
        description:
          - Output format of the ACL log.
          - V(summary) prints one line for each source, destination, protocol, destination port, verdict and rule.
            O(ovn_acl_log_limit) then counts these lines.
        type: str
        choices: [table, json, summary]
        default: table
      ovn_acl_log_file:
        description:
          - Path on the Ansible controller to which the ACL log is written instead of being printed.
        type: str
        default: ""
      ovn_acl_log_path:
        description:
          - Path of the log file of ovn-controller on the chassis.
        type: str
        default: /var/log/ovn/ovn-controller.log
