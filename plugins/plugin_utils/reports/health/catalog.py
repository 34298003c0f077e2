# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The health checks of the status playbook. IDs are a public interface: never rename one. guide_health_checks.rst lists them."""

from __future__ import annotations

from typing import NamedTuple

from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING
from ansible_collections.overlay.ovn.plugins.module_utils.host.ovs import underlay


class Check(NamedTuple):
    """The default severity and remedy of a check's findings. {host} stands for the host of the finding."""

    severity: str
    remedy: str


SITE = "the overlay.ovn.site playbook"
RENEWAL = f"Renew the certificate with {SITE}, or with overlay.ovn.dns on a DNS server with ovn_dns_auto_update: false."
RESPONDER = "The ovn-controller of that host should answer. Read /var/log/ovn/ovn-controller.log there, and restart the daemon."
# The findings of roles such as bgp have their own IDs, and are listed at the position of this check.
FEATURE = "feature-status"
# Findings are reported in this order, so list each check before the checks whose failure it can cause.
CHECKS = {
    "disk-full": Check(ERROR, "Free disk space, then restart ovn-central on the host."),
    "certificate-expired": Check(ERROR, RENEWAL),
    "certificate-missing": Check(ERROR, f"Run {SITE} before a daemon restarts."),
    "certificate-untrusted": Check(ERROR, f"Replace the certificate with {SITE} before a daemon reconnects."),
    "raft-quorum": Check(
        ERROR,
        f"Start or reconnect a majority of the central hosts, and run {SITE}. If they are permanently lost, "
        "remove them from the central group and run the overlay.ovn.central_recover playbook.",
    ),
    "host-unreachable": Check(
        ERROR, f"Check that the host is running and that Ansible can log in and become root. After a reboot, run {SITE}."
    ),
    "database-storage": Check(
        ERROR, "Create a backup on a working central host before you repair this one, as described in the RAFT cluster guide."
    ),
    "database-down": Check(ERROR, f"Read /var/log/ovn/ovsdb-server-*.log on the host, then start the server with {SITE}."),
    "ovsdb-down": Check(ERROR, "Run 'systemctl restart ovsdb-server ovs-vswitchd' on {host}. Look for the cause in /var/log/openvswitch."),
    "vswitchd-down": Check(ERROR, "Run 'systemctl restart ovs-vswitchd' on {host}. Look for the cause in /var/log/openvswitch."),
    "flow-restore-wait": Check(ERROR, "Run 'ovs-vsctl remove Open_vSwitch . other_config flow-restore-wait' on {host}."),
    "chassis-unconfigured": Check(ERROR, f"Restore any bridges that other tools had created, then run {SITE}."),
    "host-address": Check(
        ERROR, f"Restore the address, or correct ovn_encap_ip and run {SITE}. To renumber a central host, see the RAFT cluster guide."
    ),
    "chassis-database": Check(
        ERROR,
        f"If the address of the only central host has changed, run {SITE}. "
        "If the host belongs to another deployment, remove it from this inventory. "
        f"Otherwise, decommission it there or restore ovn-remote, and run {SITE}.",
    ),
    "chassis-identity": Check(
        ERROR, "Check that the inventory connects to the right machine. Then correct ovn_system_id, or restore the host's system ID."
    ),
    "chassis-duplicate": Check(
        ERROR, "Stop ovn-controller on the other host, which may be a clone. Give it its own system ID and certificate."
    ),
    "host-network": Check(ERROR, "The exact cause is unknown. Test the network between the hosts in both directions."),
    "raft-member": Check(ERROR, f"Check TCP ports 6643 and 6644 between the central hosts, then run {SITE}."),
    "database-unreadable": Check(
        ERROR, "Check that the database servers are running and reachable, and that the TLS certificates are valid."
    ),
    "schema-mismatch": Check(ERROR, "To complete an upgrade, run the overlay.ovn.upgrade playbook."),
    "northd-down": Check(ERROR, "Run 'systemctl restart ovn-northd' on {host}. Look for the cause in /var/log/ovn/ovn-northd.log."),
    "controller-down": Check(
        ERROR, "Run 'systemctl restart ovn-controller' on {host}. Look for the cause in /var/log/ovn/ovn-controller.log."
    ),
    "version-pinned": Check(ERROR, "Run the overlay.ovn.upgrade playbook, or disable match_northd_version in ovn_chassis_settings."),
    "rbac-rejected": Check(
        ERROR,
        f"If the name in the chassis certificate is not the system ID, run {SITE}. If the host was renamed, "
        "delete its old record with ovn-sbctl chassis-del on a central host.",
    ),
    "transaction-rejected": Check(
        ERROR, "Search the daemon's log for 'transaction error'. Typical causes are a duplicate tunnel address or an old schema."
    ),
    "rbac-blocks-feature": Check(ERROR, "Alternatively, remove the blocked feature from the configuration."),
    "northd-stalled": Check(ERROR, "Check the CPU load of the active ovn-northd and read /var/log/ovn/ovn-northd.log."),
    "chassis-unregistered": Check(ERROR, f"Run {SITE} to configure and start the chassis."),
    "flows-missing": Check(ERROR, "Run 'systemctl restart ovn-controller' on {host}."),
    "conntrack-full": Check(ERROR, "Raise the limit of tracked connections."),
    "chassis-lag": Check(ERROR, "Check the CPU load of ovn-controller on the host and read /var/log/ovn/ovn-controller.log."),
    "uplink-down": Check(ERROR, f"Run {SITE} to attach the host to the uplink."),
    "uplink-firewall": Check(ERROR, "Allow forwarding between the ports of the uplink's Linux bridge on {host}."),
    "uplink-gateway": Check(ERROR, "Check the cable, the switch port and the VLAN of the uplink on {host}."),
    "uplink-mtu": Check(ERROR, "Raise the MTU of the interface, or lower bridge_mtu of the network."),
    FEATURE: Check(ERROR, f"Run {SITE} to configure the feature."),
    "tunnel-bridge": Check(ERROR, underlay.REMEDY),
    "tunnel-down": Check(
        ERROR, "Check that the other host is running and that firewalls allow the tunnel (UDP port 6081 for Geneve, 4789 for VXLAN)."
    ),
    "tunnel-mtu": Check(ERROR, "Raise the MTU of the interfaces and switches between the hosts, or lower bridge_mtu of the network."),
    "configuration-invalid": Check(ERROR, f"Correct the resource in the inventory and run {SITE}."),
    "configuration-drift": Check(
        ERROR,
        f"Run {SITE} to repair the rows. If the inventory does not list their resource, repeat the job or task "
        "that created it. The overlay.ovn.drift playbook shows the details.",
    ),
    "gateway-missing": Check(
        ERROR,
        "Start a gateway host, or end its evacuation with the overlay.ovn.return_to_service playbook and -e ovn_hosts=HOST. "
        "If another gateway is running, run the overlay.ovn.evacuate playbook for each gateway that is down.",
    ),
    "unmanaged-drop": Check(ERROR, "Delete the rule, or declare it in the inventory instead."),
    "address-conflict": Check(
        ERROR, "Remove the address from that device, and keep the uplink's OVN ranges out of all other address pools."
    ),
    "gateway-mac": Check(ERROR, "Delete the stale MAC binding."),
    "router-address": Check(
        ERROR,
        "If ovs-vswitchd on {host} logs 'over 4096 resubmit actions', set shared_switch: true on the uplink "
        f"and run {SITE}. Otherwise, check the ACLs of the external switch.",
    ),
    "router-path": Check(ERROR, "The cause is unknown. The overlay.ovn.explain playbook shows the logical path."),
    "port-duplicate": Check(ERROR, "Delete the ports that the instance does not use with ovs-vsctl del-port."),
    "port-binding": Check(
        ERROR, f"Stop the copy of the instance on the wrong host, or correct its host in the inventory. Then run {SITE}."
    ),
    "nic-down": Check(ERROR, f"Start the instance and run {SITE}."),
    "host-traffic": Check(ERROR, "The cause is unknown. Read the logs of ovs-vswitchd and ovn-controller on {host}."),
    "dhcp-failed": Check(ERROR, RESPONDER),
    "name-failed": Check(ERROR, RESPONDER),
    "resolver-down": Check(ERROR, "Check the DNS server, or correct dns_nameservers."),
    "packet-size": Check(
        ERROR,
        "Large transfers will hang. Raise the MTU along the path, let its ICMP errors pass, or lower bridge_mtu of the network. "
        "If the target only ignores large pings, add packet-size to ovn_status_ignore.",
    ),
    "inbound-path": Check(
        ERROR, "Run 'systemctl restart ovn-controller' on {host} to install its flows again. Look for programs that change its flows."
    ),
    "backend-offline": Check(ERROR, "Start the service on the backend, and check that its ACLs allow the health check."),
    "expectation-unmet": Check(
        ERROR, "Trace the connection with the overlay.ovn.explain playbook and -e ovn_from=SOURCE -e ovn_to=TARGET."
    ),
    "ping-failed": Check(ERROR, "Check the addresses and routes in the instance."),
    "firewall-missing": Check(ERROR, f"Run {SITE}, and make sure that no other tool flushes the nftables rules of the host."),
    "underlay-firewall": Check(ERROR, f"Run {SITE} without --limit."),
    "certificate-expiring": Check(ERROR, RENEWAL),
    "backup-age": Check(ERROR, "Run the overlay.ovn.backup playbook, and check the job that should create the backups."),
    "router-path-unconfirmed": Check(WARNING, "Test the connection from an instance."),
    "resolver-unconfirmed": Check(
        WARNING,
        "Set dns_nameservers of the uplink or network to a server that instances can reach. "
        "If they use other servers, add resolver-unconfirmed to ovn_status_ignore.",
    ),
    "gateway-demoted": Check(
        WARNING,
        "Check the cable and the switch port. The gateway is a standby again when the carrier is stable. "
        "To move its networks back, run overlay.ovn.return_to_service.",
    ),
    "uplink-capacity": Check(WARNING, "Move some networks to another uplink."),
    "unmanaged-rule": Check(WARNING, "Delete the rule, or declare it in the inventory instead."),
    "nic-orphaned": Check(WARNING, f"Add the instance to ovn_instances, with state: absent to remove its interface, and run {SITE}."),
    "nic-multiple-hosts": Check(
        WARNING,
        "Make sure that the virtual machine runs only once. A second binding is normal during a migration, "
        "and until a crashed host returns.",
    ),
    "migration-unprepared": Check(WARNING, f"Run {SITE} before you migrate the instance."),
    "migration-unfinished": Check(WARNING, f"Set the instance's host to the destination, remove migrate_to, and run {SITE}."),
    "upgrade-unfinished": Check(WARNING, "Run the overlay.ovn.upgrade playbook again. For a rollback, add -e ovn_upgrade_rollback=true."),
    "version-skew": Check(WARNING, "Upgrade all hosts to the same OVN release with the overlay.ovn.upgrade playbook."),
    "disk-low": Check(WARNING, "Free disk space, for example by deleting old logs or lowering ovn_central_backup_keep."),
    "address-range": Check(WARNING, "Enlarge the address range, or delete the resources that no longer need an address."),
}
