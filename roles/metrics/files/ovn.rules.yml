# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Prometheus alert and recording rules for the metrics of the role overlay.ovn.metrics. Scrape each OVN deployment with its own job.
groups:
  - name: ovn
    rules:
      - alert: OVNMetricsStale
        expr: timestamp(ovn_metrics_timestamp_seconds) - ovn_metrics_timestamp_seconds > 4 * ovn_metrics_interval_seconds
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The OVN metrics of {{ $labels.instance }} are out of date, so other alerts cannot fire."
          description: Check overlay-ovn-metrics.timer and the clock of the host.

      - alert: OVNMetricsMissing
        expr: max_over_time(ovn_metrics_interval_seconds[1d]) unless ovn_metrics_interval_seconds
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} no longer exports OVN metrics."
          description: Check the host and its node_exporter. If you removed the host, this alert ends after one day.

      - alert: OVNMetricsIncomplete
        expr: ovn_metrics_collector_success == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot collect the {{ $labels.collector }} metrics."
          description: Read the output of journalctl -u overlay-ovn-metrics on the host.

      - alert: OVNDatabaseDown
        expr: ovn_db_up == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.db_name }} server on {{ $labels.instance }} does not respond."
          description: Read /var/log/ovn/ovsdb-server-*.log, then start the server with the overlay.ovn.site playbook.

      - alert: OVNDatabaseStorageError
        expr: ovn_db_storage_ok == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.db_name }} server on {{ $labels.instance }} reports a storage error."
          description: Run the overlay.ovn.status playbook to find the cause.

      - alert: OVNClusterNoLeader
        expr: ovn_db_cluster_has_leader == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.db_name }} server on {{ $labels.instance }} has no RAFT leader."
          description: Start or reconnect a majority of the central hosts.

      - alert: OVNClusterMemberDisconnected
        expr: max by (job, db_name, cluster_id) (ovn_db_cluster_disconnected_servers) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A member of the {{ $labels.db_name }} cluster is disconnected."
          description: Run the overlay.ovn.status playbook to find the cause.

      - alert: OVNClusterFrequentElections
        expr: max by (job, db_name, cluster_id) (ovn_db_cluster_term - min_over_time(ovn_db_cluster_term[15m])) > 5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.db_name }} cluster held more than five elections in 15 minutes."
          description: Check the load of the central hosts, or raise ovn_central_election_timer.

      - alert: OVNNorthdDown
        expr: ovn_northd_nb_connection_status * ovn_northd_sb_connection_status == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "ovn-northd on {{ $labels.instance }} is stopped or disconnected."
          description: Read /var/log/ovn/ovn-northd.log on the host.

      - alert: OVNNorthdInactive
        expr: count by (job) (ovn_northd_status) unless count by (job) (ovn_northd_status == 1)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No ovn-northd is active, so changes do not reach the chassis."
          description: Run the overlay.ovn.status playbook to find the cause.

      - alert: OVNNorthdStalled
        expr: max by (job) (ovn_db_sb_cfg) < max by (job) (ovn_db_nb_cfg offset 3m)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "ovn-northd does not apply configuration changes."
          description: Run the overlay.ovn.status playbook to find the cause.

      - alert: OVNChassisLagging
        expr: max by (job, chassis) (ovn_db_chassis_nb_cfg) < on (job) group_left max by (job) (ovn_db_sb_cfg offset 3m)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Chassis {{ $labels.chassis }} does not apply configuration changes."
          description: Run the overlay.ovn.status playbook to find the cause.

      - alert: OVNControllerDisconnected
        expr: ovn_controller_southbound_database_connected == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "ovn-controller on {{ $labels.instance }} is stopped or disconnected."
          description: Read /var/log/ovn/ovn-controller.log on the host.

      - alert: OVNSwitchDown
        expr: ovn_vswitchd_up == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "ovs-vswitchd on {{ $labels.instance }} does not respond."
          description: Read /var/log/openvswitch/ovs-vswitchd.log, then restart Open vSwitch.

      - alert: OVNFlowsMissing
        expr: ovn_controller_integration_bridge_default_flows == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The integration bridge of {{ $labels.instance }} has lost its flows."
          description: Restart ovn-controller on the host.

      - alert: OVNFlowRestoreStuck
        expr: ovn_vswitchd_flow_restore_wait == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Open vSwitch on {{ $labels.instance }} forwards no new connections, because flow-restore-wait is set."
          description: Run 'ovs-vsctl remove Open_vSwitch . other_config flow-restore-wait' on the host.

      - alert: OVNTransactionsRejected
        expr: rate(ovn_controller_txn_error[5m]) > 0 or rate(ovn_northd_txn_error[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A database keeps rejecting transactions from {{ $labels.instance }}, for example because of RBAC."
          description: Run the overlay.ovn.status playbook to find the cause.

      - alert: OVNTunnelDown
        expr: ovn_controller_tunnel_bfd_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "BFD is down on the tunnel from {{ $labels.instance }} to {{ $labels.remote_ip }}."
          description: Check the other host, and the firewalls between the hosts.

      # Every central host exports the metrics of the next five rules. With min, an outdated file cannot hide an outage.
      - alert: OVNNetworkWithoutGateway
        expr: min by (job, network) (ovn_network_gateway_active) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Network {{ $labels.network }} has no active gateway, so it cannot reach its uplink."
          description: Start a gateway host or return one to service. To activate a cold standby, evacuate the failed gateway.

      - alert: OVNGatewayMissing
        expr: min by (job, chassis) (ovn_gateway_registered) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Gateway {{ $labels.chassis }} is not registered, so it cannot take over any network."
          description: Start ovn-controller on the host, or run the overlay.ovn.evacuate playbook for it.

      - alert: OVNGatewayDemoted
        expr: max by (job, chassis) (ovn_gateway_demoted) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Gateway {{ $labels.chassis }} is demoted, because its uplink lost its carrier."
          description: Check the cable and the switch port of the uplink.

      - alert: OVNBackendOffline
        expr: min by (job, logical_port, backend) (ovn_load_balancer_backend_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The load balancer backend {{ $labels.backend }} on {{ $labels.logical_port }} fails its health check."
          description: Start the service on the backend, and check that its ACLs allow the health check.

      - alert: OVNBackendDrained
        expr: max by (job, load_balancer, backend) (ovn_load_balancer_backend_drained) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The backend {{ $labels.backend }} of load balancer {{ $labels.load_balancer }} has been drained for an hour."
          description: The status playbook names the instance. Finish its update, and return it with the network_backend module.

      # A drained backend has no sample of ovn_load_balancer_backend_up.
      - alert: OVNLoadBalancerDown
        expr: >-
          min by (job, load_balancer, vip) (
            max without (backend, logical_port) (ovn_load_balancer_backend_up or 0 * ovn_load_balancer_backend_drained)
          ) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Load balancer {{ $labels.load_balancer }} has no working backend for {{ $labels.vip }}."
          description: Return drained backends, start the service on the others, and check that their ACLs allow the health check.

      - alert: OVNCertificateExpiring
        expr: ovn_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "An OVN certificate on {{ $labels.instance }} has less than 30 days left."
          description: Run the overlay.ovn.site playbook. For a CA, run overlay.ovn.rotate with -e ovn_rotate=authorities.

      - alert: OVNBackupOverdue
        expr: ovn_backup_deadline_timestamp_seconds < time()
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The scheduled OVN backup on {{ $labels.instance }} is overdue."
          description: Read the output of journalctl -u overlay-ovn-backup on the host.

      - alert: OVNDiskLow
        expr: ovn_disk_free_bytes < 0.1 * ovn_disk_size_bytes and ovn_disk_free_bytes < 2 * 1024 ^ 3
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The file system of {{ $labels.path }} on {{ $labels.instance }} is almost full."
          description: Free disk space before the databases fail to write.

  # Traffic per second, as the instance sees it. The sum joins the chassis of a NIC that has moved.
  # Every central host exports ovn_nic_info, and they disagree briefly after a rename, so topk selects one.
  - name: ovn-nics
    rules:
      - record: nic:ovn_nic_receive_bytes:rate5m
        expr: >-
          sum by (job, network, instance_name, nic) (
            rate(ovn_nic_receive_bytes_total[5m])
            * on (job, port) group_left (network, instance_name, nic) topk by (job, port) (1, ovn_nic_info)
          )

      - record: nic:ovn_nic_receive_packets:rate5m
        expr: >-
          sum by (job, network, instance_name, nic) (
            rate(ovn_nic_receive_packets_total[5m])
            * on (job, port) group_left (network, instance_name, nic) topk by (job, port) (1, ovn_nic_info)
          )

      - record: nic:ovn_nic_transmit_bytes:rate5m
        expr: >-
          sum by (job, network, instance_name, nic) (
            rate(ovn_nic_transmit_bytes_total[5m])
            * on (job, port) group_left (network, instance_name, nic) topk by (job, port) (1, ovn_nic_info)
          )

      - record: nic:ovn_nic_transmit_packets:rate5m
        expr: >-
          sum by (job, network, instance_name, nic) (
            rate(ovn_nic_transmit_packets_total[5m])
            * on (job, port) group_left (network, instance_name, nic) topk by (job, port) (1, ovn_nic_info)
          )
