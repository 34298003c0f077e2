# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Things that can happen to a host, and the finding that must name each."""

from __future__ import annotations

from dataclasses import dataclass

from lab import CHASSIS

POWER_OFF, POWER_ON = "power off", "power on"


@dataclass(frozen=True)
class Fault:
    """A shell command that damages some hosts.

    `manual` is the part of the remedy that status can only describe, such as opening a firewall. `site_wide` findings have no host.
    """

    hosts: tuple[str, ...]
    damage: str
    finding: str
    manual: str = ""
    site_wide: bool = False
    standby_gateway: bool = True
    # The seconds until the fault takes effect, for example because a protocol must time out.
    delay: int = 3


def _freeze(pidfile: str) -> str:
    return f"kill -STOP $(cat /var/run/{pidfile}.pid)"


def _block(ports: str) -> str:
    """Reject the host's TCP traffic with these ports, which also resets existing connections."""
    rules = "; ".join(f"tcp {side} {{ {ports} }} tcp flags & rst == 0 reject with tcp reset" for side in ("sport", "dport"))
    chains = " ".join(f"chain {hook} {{ type filter hook {hook} priority -10; {rules}; }};" for hook in ("input", "output"))
    return f"echo 'table inet fault {{ {chains} }}' | nft -f -"


STANDBY, GATEWAY, COMPUTE = ((name,) for name in CHASSIS)
UNBLOCK = "nft delete table inet fault"
# The userspace datapath receives tunnel packets before nftables does.
DROP_GENEVE, ALLOW_GENEVE = "ovs-ofctl add-flow br-underlay in_port=eth0,udp,tp_dst=6081,actions=drop", "ovs-ofctl del-flows br-underlay udp"
VETH = "$(ovs-vsctl --bare --columns=name find Interface external_ids:iface-id=overlay-net1-instance-a3-eth0)"
SERVERS = "ovn-ovsdb-server-nb ovn-ovsdb-server-sb"
FILL_DISK = (f"systemctl stop {SERVERS}; cp -a /var/lib/ovn /run/saved; mount -t tmpfs -o size=64m tmpfs /var/lib/ovn; cp -a /run/saved/. /var/lib/ovn; "
             f"systemctl start {SERVERS}; ! head -c 64M /dev/zero > /var/lib/ovn/filler")
FREE_DISK = (f"rm /var/lib/ovn/filler; systemctl stop {SERVERS}; cp -a /var/lib/ovn/. /run/saved; umount /var/lib/ovn; cp -a /run/saved/. /var/lib/ovn; "
             "rm -r /run/saved; systemctl restart ovn-central")

FAULTS = {
    "controller-stopped": Fault(COMPUTE, "systemctl stop ovn-controller", "controller-down"),
    "controller-frozen": Fault(GATEWAY, _freeze("ovn/ovn-controller"), "controller-down"),
    "vswitchd-stopped": Fault(COMPUTE, "ovs-appctl exit", "vswitchd-down"),
    "vswitchd-frozen": Fault(GATEWAY, _freeze("openvswitch/ovs-vswitchd"), "vswitchd-down"),
    "ovsdb-frozen": Fault(COMPUTE, _freeze("openvswitch/ovsdb-server"), "ovsdb-down"),
    "northd-stopped": Fault(CHASSIS, "systemctl stop ovn-northd", "northd-down"),
    "northd-frozen": Fault(STANDBY, _freeze("ovn/ovn-northd"), "northd-down"),
    "northbound-stopped": Fault(STANDBY, "systemctl stop ovn-ovsdb-server-nb", "database-down"),
    "southbound-frozen": Fault(COMPUTE, _freeze("ovn/ovnsb_db"), "database-down"),
    "quorum-lost": Fault(GATEWAY + COMPUTE, "systemctl stop ovn-ovsdb-server-sb", "raft-quorum", site_wide=True, delay=20),
    "geneve-blocked": Fault(COMPUTE, DROP_GENEVE, "tunnel-down", ALLOW_GENEVE),
    "southbound-port-blocked": Fault(COMPUTE, _block("6642"), "controller-down", UNBLOCK, delay=60),
    "raft-ports-blocked": Fault(COMPUTE, _block("6643, 6644"), "raft-member", UNBLOCK, delay=20),
    "bgp-port-blocked": Fault(GATEWAY, _block("179"), "bgp-session-down", UNBLOCK, delay=15),
    "bgp-stopped": Fault(STANDBY + GATEWAY, "systemctl stop overlay-ovn-bgp", "bgp-service-down"),
    "flows-flushed": Fault(GATEWAY, "ovs-vsctl set-fail-mode br-int standalone", "flows-missing"),
    "uplink-flows-flushed": Fault(GATEWAY, "ovs-ofctl del-flows $(ovs-vsctl port-to-br eth1)", "uplink-down"),
    "nftables-flushed": Fault(STANDBY, "nft flush ruleset", "firewall-missing"),
    "flow-restore-wait-left": Fault(GATEWAY, "ovs-vsctl set Open_vSwitch . other_config:flow-restore-wait=true; "
                                             "systemctl restart ovs-vswitchd", "flow-restore-wait"),
    "veth-deleted": Fault(COMPUTE, f"ip link delete {VETH}", "nic-down", site_wide=True),
    "veth-down": Fault(COMPUTE, f"ip link set {VETH} down", "nic-down", site_wide=True),
    "instance-routes-flushed": Fault(COMPUTE, "ip -n a3 route save > /run/routes; ip -n a3 route flush table main", "ping-failed",
                                     "ip -n a3 route restore < /run/routes", site_wide=True),
    "uplink-interface-down": Fault(GATEWAY, "ip link set eth1 down", "uplink-down"),
    "uplink-port-removed": Fault(GATEWAY, "ovs-vsctl del-port eth1", "uplink-down"),
    "uplink-dead-with-carrier": Fault(GATEWAY, "tc qdisc replace dev eth1 root pfifo limit 0", "uplink-gateway", "tc qdisc delete dev eth1 root"),
    "bridge-mapping-lost": Fault(STANDBY, "ovs-vsctl remove Open_vSwitch . external_ids ovn-bridge-mappings", "uplink-down"),
    "underlay-mtu-lowered": Fault(COMPUTE, "ip link set eth0 mtu 1400", "tunnel-mtu", "ip link set eth0 mtu 1500"),
    "uplink-mtu-lowered": Fault(GATEWAY, "ip link set eth1 mtu 1300", "uplink-mtu"),
    "disk-full": Fault(COMPUTE, FILL_DISK, "disk-full", FREE_DISK),
    "powered-off": Fault(STANDBY, POWER_OFF, "host-unreachable", POWER_ON),
    "certificate-deleted": Fault(COMPUTE, "rm /etc/ovn/pki/chassis/current/cert.pem", "certificate-missing"),
    "backup-timer-stopped": Fault(STANDBY, "systemctl stop overlay-ovn-backup.timer", "timer-failed"),
    "metrics-timer-stopped": Fault(COMPUTE, "systemctl stop overlay-ovn-metrics.timer", "timer-failed"),
    "tunnel-address-wrong": Fault(COMPUTE, "ovs-vsctl set Open_vSwitch . external_ids:ovn-encap-ip=198.18.0.99", "tunnel-down"),
    "nat-rule-deleted": Fault(STANDBY, "ovn-nbctl --no-leader-only lr-nat-del overlay-net1-lr", "configuration-drift", site_wide=True),
    "geneve-blocked-without-bfd": Fault(COMPUTE, DROP_GENEVE, "tunnel-down", ALLOW_GENEVE, standby_gateway=False),
}
