# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Unit tests of the alert and recording rules, run by the distribution's promtool."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
import yaml
from lab import PROJECT, comes_true, host

RULES = yaml.safe_load((PROJECT / "roles/metrics/files/ovn.rules.yml").read_text())["groups"][0]["rules"]
# Thirty minutes of a healthy host. Its configuration changes every minute, so the counters are always slightly behind.
# Labels follow the name of a metric after a comma.
HEALTHY = {
    **dict.fromkeys(
        (
            "metrics_collector_success",
            "db_up",
            "db_storage_ok",
            "db_cluster_has_leader",
            "northd_status",
            "northd_nb_connection_status",
            "northd_sb_connection_status",
            "controller_southbound_database_connected",
            "vswitchd_up",
            "controller_tunnel_bfd_up",
        ),
        "1x30",
    ),
    "metrics_timestamp_seconds": "0+60x30",
    "metrics_interval_seconds": "60x30",
    "db_cluster_disconnected_servers": "0x30",
    "db_cluster_term": "3x20 4x10",
    "db_nb_cfg": "3+1x30",
    "db_sb_cfg": "2+1x30",
    "db_chassis_nb_cfg": "1+1x30",
    "controller_txn_error": "7x30",
    "northd_txn_error": "0x30",
    "certificate_expiry_timestamp_seconds": "2700000x30",
    "backup_deadline_timestamp_seconds": "3600x30",
    "disk_free_bytes": "11x30",
    "disk_size_bytes": "100x30",
    "controller_integration_bridge_default_flows": "9x30",
    "vswitchd_flow_restore_wait": "0x30",
    "network_gateway_active": "1x30",
    "gateway_registered": "1x30",
    "gateway_demoted": "0x30",
    'load_balancer_backend_up,vip="a",backend="1",logical_port="one"': "1x30",
    'load_balancer_backend_drained,vip="a",backend="1"': "0x30",
}
# The only alert that must be firing at the end, if any, and the series that differs from the healthy host.
CASES = [
    ("", "db_up", "1x30"),
    ("", "db_up", "1x28 0 0"),
    ("", "controller_txn_error", "0x26 5x4"),
    ("OVNMetricsStale", "metrics_timestamp_seconds", "0+60x20 1200x10"),
    ("OVNMetricsMissing", "metrics_interval_seconds", "60x20 stale"),
    ("OVNMetricsIncomplete", "metrics_collector_success", "0x30"),
    ("OVNDatabaseDown", "db_up", "1x26 0x4"),
    ("OVNDatabaseStorageError", "db_storage_ok", "0x30"),
    ("OVNClusterNoLeader", "db_cluster_has_leader", "0x30"),
    ("OVNClusterMemberDisconnected", "db_cluster_disconnected_servers", "1x30"),
    ("OVNClusterFrequentElections", "db_cluster_term", "1+1x30"),
    ("OVNNorthdDown", "northd_nb_connection_status", "0x30"),
    ("OVNNorthdDown", "northd_sb_connection_status", "0x30"),
    ("OVNNorthdInactive", "northd_status", "2x30"),
    ("OVNNorthdStalled", "db_sb_cfg", "2x30"),
    ("OVNChassisLagging", "db_chassis_nb_cfg", "1x30"),
    ("OVNControllerDisconnected", "controller_southbound_database_connected", "0x30"),
    ("OVNSwitchDown", "vswitchd_up", "0x30"),
    ("OVNFlowsMissing", "controller_integration_bridge_default_flows", "9x20 0x10"),
    ("OVNFlowRestoreStuck", "vswitchd_flow_restore_wait", "1x30"),
    ("OVNTransactionsRejected", "controller_txn_error", "0+1x30"),
    ("OVNTransactionsRejected", "northd_txn_error", "0+1x30"),
    ("OVNTunnelDown", "controller_tunnel_bfd_up", "0x30"),
    ("", "network_gateway_active", "1x28 0 0"),
    ("", "gateway_registered", "1x20 0 0 stale"),
    ("OVNNetworkWithoutGateway", "network_gateway_active", "1x26 0x4"),
    ("OVNNetworkWithoutGateway", 'network_gateway_active,member="other"', "0x30"),
    ("OVNGatewayMissing", "gateway_registered", "0x30"),
    ("OVNGatewayDemoted", "gateway_demoted", "1x30"),
    ("OVNBackendOffline", 'load_balancer_backend_up,vip="a",backend="2"', "0x30"),
    ("OVNLoadBalancerDown", 'load_balancer_backend_up,vip="b",backend="2"', "1x26 0x4"),
    ("", 'load_balancer_backend_drained,vip="a",backend="2"', "1x30"),
    ("OVNLoadBalancerDown", 'load_balancer_backend_drained,vip="b",backend="2"', "1x30"),
    ("OVNCertificateExpiring", "certificate_expiry_timestamp_seconds", "2500000x30"),
    ("OVNBackupOverdue", "backup_deadline_timestamp_seconds", "600x30"),
    ("OVNDiskLow", "disk_free_bytes", "9x30"),
]


def test_every_rule_has_a_case() -> None:
    assert {rule["alert"] for rule in RULES} == {"OVNBackendDrained", *(case[0] for case in CASES if case[0])}


def test_the_hosts_export_every_metric_that_the_rules_use() -> None:
    """This site has no load balancer. tests/unit/health/test_network_metrics.py covers their metrics."""
    used = {name for rule in RULES for name in re.findall(r"ovn_(?!load_balancer_)\w+", rule["expr"])}
    textfile = host("host1").file("/var/lib/prometheus/node-exporter/ovn.prom")
    assert comes_true(lambda: used <= set(re.findall(r"ovn_\w+", textfile.content_string))), textfile.content_string


@pytest.mark.parametrize("alert, metric, values", CASES)
def test_rule(alert: str, metric: str, values: str) -> None:
    assert_firing(alert, {**HEALTHY, metric: values}, "30m")


@pytest.mark.parametrize("alert, time", [("", "69m"), ("OVNBackendDrained", "72m")])
def test_a_drain_alerts_after_an_hour(alert: str, time: str) -> None:
    metrics = {'load_balancer_backend_up,vip="a",backend="1"': "1x80", 'load_balancer_backend_drained,vip="a",backend="2"': "0x10 1x70"}
    assert_firing(alert, metrics, time)


def test_recorded_traffic_survives_a_reset_a_second_chassis_and_disagreeing_central_hosts() -> None:
    """One chassis counts 1 per second and is reset, the other counts 2 per second. Each metric has its own multiple of that."""
    factors = {"receive_bytes": 1, "receive_packets": 2, "transmit_bytes": 3, "transmit_packets": 4}
    metrics = {
        f'ovn_nic_info{{job="ovn",instance="{central}",port="p",network="{network}",instance_name="c1",nic="eth0"}}': "1x10"
        for central, network in (("host1", "old"), ("host2", "new"), ("host3", "new"))
    }
    checks = []
    for name, factor in factors.items():
        step = 60 * factor
        metrics[f'ovn_nic_{name}_total{{job="ovn",instance="host1",port="p"}}'] = f"0+{step}x7 {step}+{step}x2"
        metrics[f'ovn_nic_{name}_total{{job="ovn",instance="host2",port="p"}}'] = f"0+{2 * step}x10"
        checks.append(
            {
                "expr": f"round(sum without (network) (nic:ovn_nic_{name}:rate5m), 0.5)",
                "eval_time": "10m",
                "exp_samples": [{"labels": '{job="ovn",instance_name="c1",nic="eth0"}', "value": 3 * factor}],
            }
        )
    run_promtool([{"series": series, "values": values} for series, values in metrics.items()], checks)


def assert_firing(alert: str, metrics: dict[str, str], time: str) -> None:
    series = [
        {"series": f'ovn_{name}{{job="ovn",instance="host1"{comma}{labels}}}', "values": each}
        for key, each in metrics.items()
        for name, comma, labels in [key.partition(",")]
    ]
    firing = {
        "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
        "eval_time": time,
        "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": 1}] if alert else [],
    }
    run_promtool(series, [firing])


def run_promtool(series: list[dict[str, str]], checks: list[dict[str, Any]]) -> None:
    test = {
        "rule_files": ["/etc/prometheus/ovn.rules.yml"],
        "tests": [{"interval": "1m", "input_series": series, "promql_expr_test": checks}],
    }
    host("outside").check_output("printf %%s %s > rules.json && promtool test rules rules.json", json.dumps(test))
