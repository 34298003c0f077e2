# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Things that can happen to a host, and the finding that must name each."""

from __future__ import annotations

from dataclasses import dataclass
from shlex import quote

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
    # Another host that takes part, with its damage and its manual repair.
    elsewhere: tuple[str, str, str] = ("outside", "", "")


def _freeze(pidfile: str) -> str:
    return f"kill -STOP $(cat /var/run/{pidfile}.pid)"


def _block(ports: str) -> str:
    """Reject the host's TCP traffic with these ports, which also resets existing connections."""
    rules = "; ".join(f"tcp {side} {{ {ports} }} tcp flags & rst == 0 reject with tcp reset" for side in ("sport", "dport"))
    chains = " ".join(f"chain {hook} {{ type filter hook {hook} priority -10; {rules}; }};" for hook in ("input", "output"))
    return f"echo 'table inet fault {{ {chains} }}' | nft -f -"


def _background(*commands: str) -> str:
    """Run commands in an empty directory, and keep their daemons until STOP."""
    script = "; ".join(["cd /run/fault", "export OVS_RUNDIR=/run/fault OVN_RUNDIR=/run/fault", *commands])
    return f"systemd-run --collect --unit=fault -p Type=oneshot -p RemainAfterExit=yes -p RuntimeDirectory=fault sh -ec {quote(script)}"


def _database(name: str, schema: str) -> str:
    return (
        f"ovsdb-tool create {name}.db /usr/share/{schema}.ovsschema; ovsdb-server --detach --no-chdir --remote=punix:{name}.sock {name}.db"
    )


def _renumber(old: int, new: int) -> str:
    return f"ip address delete 198.18.0.{old}/24 dev br-underlay; ip address add 198.18.0.{new}/24 dev br-underlay"


STANDBY, GATEWAY, COMPUTE = ((name,) for name in CHASSIS)
UNBLOCK = "nft delete table inet fault"
# The userspace datapath receives tunnel packets before nftables does.
DROP_GENEVE, ALLOW_GENEVE = (
    "ovs-ofctl add-flow br-underlay in_port=eth0,udp,tp_dst=6081,actions=drop",
    "ovs-ofctl del-flows br-underlay udp",
)
VETH = "$(ovs-vsctl --bare --columns=name find Interface external_ids:iface-id=overlay-net1-instance-a3-eth0)"
SERVERS = "ovn-ovsdb-server-nb ovn-ovsdb-server-sb"
FILL_DISK = (
    f"systemctl stop {SERVERS}; cp -a /var/lib/ovn /run/saved; mount -t tmpfs -o size=64m tmpfs /var/lib/ovn; cp -a /run/saved/. /var/lib/ovn; "
    f"systemctl start {SERVERS}; ! head -c 64M /dev/zero > /var/lib/ovn/filler"
)
FREE_DISK = (
    f"rm /var/lib/ovn/filler; systemctl stop {SERVERS}; cp -a /var/lib/ovn/. /run/saved; umount /var/lib/ovn; cp -a /run/saved/. /var/lib/ovn; "
    "rm -r /run/saved; systemctl restart ovn-central"
)
STOP = "systemctl stop fault"
NBCTL, SBCTL = "ovn-nbctl --no-leader-only --wait=hv", "ovn-sbctl --no-leader-only"
# The timestamp keeps the bindings from aging out, and the upstream router sends no ARP request that would correct them.
STALE_MAC = (
    f"for row in $({SBCTL} --bare --columns=_uuid find MAC_Binding ip=198.18.1.1); do "
    f"""{SBCTL} set MAC_Binding $row 'mac="02:00:00:00:00:99"' timestamp=$(date -d 1hour +%s000); done"""
)
QUIET_ROUTER = (
    "outside",
    "for last in 100 101; do ip neighbor change 198.18.1.$last dev eth1 nud permanent; done",
    "ip neighbor flush dev eth1 nud all",
)
ANNOUNCE = _background("while sleep 0.2; do ip neighbor flush dev eth1; ping -c1 -W1 198.18.1.1 || :; done >/dev/null &")
TAKE_ADDRESS = (
    "host3",
    f"ip link set eth1 up; ip address add 198.18.1.100/24 dev eth1 scope link; {ANNOUNCE}",
    f"{STOP}; ip address delete 198.18.1.100/24 dev eth1",
)
# A second set of daemons with the host's settings and certificate.
CLONE = _background(
    _database("db", "openvswitch/vswitch"),
    "pki=/etc/ovn/pki/chassis/current",
    'ovs-vsctl --no-wait init -- set Open_vSwitch . "external_ids=$(OVS_RUNDIR=/run/openvswitch ovs-vsctl get Open_vSwitch . external_ids)" '
    "external_ids:ovn-encap-ip=198.18.0.23 external_ids:ovn-bridge-datapath-type=dummy -- set-ssl $pki/key.pem $pki/cert.pem $pki/ca.pem",
    "unshare --net ovs-vswitchd --detach --enable-dummy --disable-system",
    "nice ovn-controller --detach unix:/run/fault/db.sock",
)
OTHER_SITE = _background(
    _database("ovnnb_db", "ovn/ovn-nb"), _database("ovnsb_db", "ovn/ovn-sb"), "ovn-northd --detach", "ovn-nbctl --wait=sb sync"
)
REMOTE = "Open_vSwitch . external_ids:ovn-remote"
LOSE_DATABASE = (
    "systemctl stop ovs-vswitchd ovsdb-server; rm $(realpath /etc/openvswitch/conf.db); systemctl start openvswitch-switch ovn-host"
)
# ovn-controller picks one of the interfaces arbitrarily, so the stale one is recreated until it has the port.
STALE_PORT = (
    "while ip netns exec a3 ping -qc1 -w3 10.10.1.1; do ovs-vsctl --if-exists del-port stale -- add-port br-int stale -- set Interface stale "
    "type=internal external_ids:iface-id=overlay-net1-instance-a3-eth0; ovn-appctl -t ovn-controller recompute; sleep 2; done"
)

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
    "flows-flushed": Fault(GATEWAY, "ovs-ofctl del-flows br-int", "flows-missing"),
    "uplink-flows-flushed": Fault(GATEWAY, "ovs-ofctl del-flows $(ovs-vsctl port-to-br eth1)", "uplink-down"),
    "nftables-flushed": Fault(STANDBY, "nft flush ruleset", "firewall-missing"),
    "flow-restore-wait-left": Fault(
        GATEWAY, "ovs-vsctl set Open_vSwitch . other_config:flow-restore-wait=true; systemctl restart ovs-vswitchd", "flow-restore-wait"
    ),
    "veth-deleted": Fault(COMPUTE, f"ip link delete {VETH}", "nic-down", site_wide=True),
    "veth-down": Fault(COMPUTE, f"ip link set {VETH} down", "nic-down", site_wide=True),
    "instance-routes-flushed": Fault(
        COMPUTE,
        "ip -n a3 route save > /run/routes; ip -n a3 route flush table main",
        "ping-failed",
        "ip -n a3 route restore < /run/routes",
        site_wide=True,
    ),
    "uplink-interface-down": Fault(GATEWAY, "ip link set eth1 down", "uplink-down"),
    "uplink-port-removed": Fault(GATEWAY, "ovs-vsctl del-port eth1", "uplink-down"),
    "uplink-dead-with-carrier": Fault(
        GATEWAY, "tc qdisc replace dev eth1 root pfifo limit 0", "uplink-gateway", "tc qdisc delete dev eth1 root"
    ),
    "bridge-mapping-lost": Fault(STANDBY, "ovs-vsctl remove Open_vSwitch . external_ids ovn-bridge-mappings", "uplink-down"),
    "underlay-mtu-lowered": Fault(COMPUTE, "ip link set eth0 mtu 1400", "tunnel-mtu", "ip link set eth0 mtu 1500"),
    "uplink-mtu-lowered": Fault(GATEWAY, "ip link set eth1 mtu 1300", "uplink-mtu"),
    "disk-full": Fault(COMPUTE, FILL_DISK, "disk-full", FREE_DISK),
    "powered-off": Fault(STANDBY, POWER_OFF, "host-unreachable", POWER_ON),
    "certificate-deleted": Fault(COMPUTE, "rm /etc/ovn/pki/chassis/current/cert.pem", "certificate-missing"),
    "backup-timer-stopped": Fault(STANDBY, "systemctl stop overlay-ovn-backup.timer", "timer-failed"),
    "metrics-timer-stopped": Fault(COMPUTE, "systemctl stop overlay-ovn-metrics.timer", "timer-failed"),
    "tunnel-address-wrong": Fault(COMPUTE, "ovs-vsctl set Open_vSwitch . external_ids:ovn-encap-ip=198.18.0.99", "host-address"),
    "nat-rule-deleted": Fault(STANDBY, "ovn-nbctl --no-leader-only lr-nat-del overlay-net1-lr", "configuration-drift", site_wide=True),
    "geneve-blocked-without-bfd": Fault(COMPUTE, DROP_GENEVE, "tunnel-down", ALLOW_GENEVE, standby_gateway=False),
    "gateway-mac-stale": Fault(GATEWAY, STALE_MAC, "gateway-mac", elsewhere=QUIET_ROUTER),
    "router-address-taken": Fault(GATEWAY, "", "address-conflict", elsewhere=TAKE_ADDRESS),
    "unmanaged-acl": Fault(
        STANDBY, f"{NBCTL} acl-add overlay-net1-ls-int to-lport 32000 ip4.dst==10.10.1.13 drop", "unmanaged-drop", site_wide=True
    ),
    "unmanaged-policy": Fault(
        STANDBY, f"{NBCTL} lr-policy-add overlay-net1-lr 32000 ip4.src==10.10.1.0/24 drop", "unmanaged-drop", site_wide=True
    ),
    "upstream-router-down": Fault(GATEWAY, "", "router-path", elsewhere=("outside", "ip link set eth1 down", "ip link set eth1 up")),
    "conntrack-full": Fault(GATEWAY, "ovs-appctl dpctl/ct-set-maxconns 0", "conntrack-full"),
    "stale-port": Fault(COMPUTE, STALE_PORT, "port-duplicate", site_wide=True),
    "host-cloned": Fault(COMPUTE, CLONE, "chassis-duplicate", "systemctl kill --signal=KILL fault; systemctl stop fault || :"),
    "other-database": Fault(
        COMPUTE,
        f"{OTHER_SITE}; ovs-vsctl get {REMOTE} > /run/remote; ovs-vsctl set {REMOTE}=unix:/run/fault/ovnsb_db.sock",
        "chassis-database",
        f"ovs-vsctl set {REMOTE}=$(cat /run/remote); {STOP}",
    ),
    "switch-database-lost": Fault(COMPUTE, LOSE_DATABASE, "chassis-unconfigured"),
    "host-address-changed": Fault(COMPUTE, _renumber(13, 23), "host-address", _renumber(23, 13), delay=20),
    "one-way-partition": Fault(
        COMPUTE,
        "ovs-ofctl add-flow br-underlay in_port=eth0,ip,nw_src=198.18.0.11,actions=drop",
        "host-network",
        "ovs-ofctl del-flows br-underlay ip",
        delay=40,
    ),
    "underlay-bridge-deleted": Fault(
        COMPUTE,
        "ovs-vsctl del-br br-underlay; ip address add 198.18.0.13/24 dev eth0",
        "tunnel-bridge",
        "systemctl restart lab-underlay",
        delay=20,
    ),
}
