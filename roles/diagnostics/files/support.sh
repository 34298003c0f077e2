#!/bin/sh
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

# Print this host's part of the support bundle, one line per file: NAME|DESCRIPTION|DATA. DATA is gzipped and base64-encoded,
# or !PROGRAM if that program is missing. Writes nothing, and gives each command ten seconds.
#   support.sh [central]   central: with the databases

PATH=$PATH:/usr/sbin:/sbin
ovn=${OVN_LOGDIR:-/var/log/ovn} ovs=${OVS_LOGDIR:-/var/log/openvswitch}

file() { # NAME WHAT COMMAND...: of a long output the end, from the beginning of a line: half a line may be half a secret
    printf '%s|%s|' "$1" "$2"
    shift 2
    if command -v "$1" >/dev/null; then
        { echo; timeout -k 2 10 "$@" || echo "$1 exited with status $?"; } 2>&1 </dev/null | tail -c 2000000 | sed 1d | gzip | base64 | tr -d '\n'
    else
        printf '!%s' "$1"
    fi
    echo
}

# shellcheck disable=SC2016
file versions.txt "versions of the system and its programs" sh -c '
    cat /etc/os-release; uname -a
    for program in python3 ovs-vswitchd ovsdb-server ovn-controller ovn-northd; do "$program" --version; done'
file services.txt "service status and start times" systemctl --no-pager --full --lines=0 status 'ovn*' 'ovs*' 'openvswitch*'
file addresses.json "ip address" ip -json -pretty address
file links.json "ip link, with statistics" ip -json -pretty -statistics -details link
file routes.json "ip route, all tables" ip -json -pretty route show table all
file rules.txt "ip rule" sh -c 'ip -4 rule; ip -6 rule'
file nftables.txt "firewall and NAT rules" nft list ruleset
for program in iptables ip6tables; do
    # nft does not show legacy rules. Listing them on a host that has none would load kernel modules.
    if grep -qs . "/proc/net/${program%tables}_tables_names"; then
        file "$program.txt" "legacy firewall and NAT rules" "$(command -v "$program-legacy-save" || echo "$program-save")"
    fi
done
file ovs-show.txt "ovs-vsctl show" ovs-vsctl show
file ovs-rows.txt "all rows of the database Open_vSwitch" ovsdb-client --format=list dump
file ovs-coverage.txt "coverage counters of ovs-vswitchd" ovs-appctl coverage/show
file ovs-bfd.txt "BFD with other hosts" ovs-appctl bfd/show
file ovs-datapath.txt "datapath ports and statistics" ovs-appctl dpctl/show --statistics
file ovn-controller.txt "whether ovn-controller reaches the southbound database" ovn-appctl -t ovn-controller connection-status
file journal.txt "recent journal entries of OVN and Open vSwitch" \
    journalctl --no-pager --output=short-iso --lines=3000 --unit='ovn*' --unit='ovs*' --unit='openvswitch*'
for log in "$ovn"/ovn-northd.log "$ovn"/ovn-controller.log "$ovn"/ovn-ic.log "$ovn"/*ovsdb-server*.log "$ovs"/ovs-vswitchd.log "$ovs"/ovsdb-server.log; do
    [ ! -e "$log" ] || file "$(basename "$log")" "the end of $log" tail -n 3000 "$log"
done

if [ -d /etc/frr/overlay-ovn ]; then
    file bgp.txt "BGP sessions, configuration and journal entries, without passwords" sh -c '
        { VTYSH_HISTFILE=/dev/null vtysh -N overlay-ovn -c "show bgp view all summary" -c "show running-config"
          journalctl --no-pager --output=short-iso --lines=1000 --unit=overlay-ovn-bgp; } 2>&1 | sed "s/ password .*/ password hidden/"'
fi

if [ -d /etc/ovn/pki/ipsec ]; then
    file ipsec.txt "IPsec connections, policies and journal entries, without keys" sh -c '
        ipsec statusall; ip xfrm policy; journalctl --no-pager --output=short-iso --lines=1000 --unit=strongswan-starter'
fi

[ "$1" = central ] || exit 0
run=/var/run/ovn
northbound=${OVN_NB_DB:-unix:$run/ovnnb_db.sock} southbound=${OVN_SB_DB:-unix:$run/ovnsb_db.sock}
# Each member of a cluster tells what it has, whoever leads.
set -- --no-leader-only
[ -z "$OVN_PRIVATE_KEY" ] || set -- "$@" --private-key="$OVN_PRIVATE_KEY" --certificate="$OVN_CERTIFICATE" --ca-cert="$OVN_CA_CERT"
file northbound-show.txt "ovn-nbctl show" ovn-nbctl "$@" --db="$northbound" show
file northbound-rows.txt "all rows of the northbound database" ovsdb-client "$@" --format=list dump "$northbound" OVN_Northbound
file southbound-show.txt "ovn-sbctl show" ovn-sbctl "$@" --db="$southbound" show
file northbound-cluster.txt "RAFT status of the northbound database, if it is clustered" \
    ovs-appctl -t "$run/ovnnb_db.ctl" cluster/status OVN_Northbound
file southbound-cluster.txt "RAFT status of the southbound database, if it is clustered" \
    ovs-appctl -t "$run/ovnsb_db.ctl" cluster/status OVN_Southbound
file ovn-northd.txt "whether ovn-northd is active" ovn-appctl -t ovn-northd status
