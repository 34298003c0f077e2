#!/bin/sh
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

# Set up the far ends for external_ports.yml, or with "clean" remove them. Without ovn-controller, br-int is a learning switch.
set -eu

if [ "${1:-}" = clean ]; then
    ovs-vsctl del-br br-int
    for link in x-wan x-trunk x-port x-bridge; do ip link delete "$link"; done
    ip netns delete x-far
    exit
fi

systemctl start openvswitch-switch
ovs-vsctl add-br br-int
ip link set br-int up
ip netns add x-far
ip netns exec x-far sysctl -qw net.ipv4.conf.all.arp_ignore=1
for name in wan trunk port; do
    ip link add "x-$name" up type veth peer name "$name" netns x-far
    ip -n x-far link set dev "$name" up
done
ip address add 198.18.90.1/24 dev x-wan
ip address add fd42:90::1/64 dev x-wan nodad
ip -n x-far address add 198.18.90.2/24 dev wan
ip -n x-far address add fd42:90::2/64 dev wan nodad

ip link add x-bridge up type bridge vlan_filtering 1
ip link set x-port master x-bridge
bridge vlan add dev x-port vid 4-5

ip -n x-far link add far1 up type gretap local 198.18.90.2 remote 198.18.90.1
ip -n x-far link add far2 up type ip6gretap local fd42:90::2 remote fd42:90::1
ip -n x-far link add link trunk name far3 up type vlan id 3
ip -n x-far link add link port name far4 up type vlan id 4
ip -n x-far link add link port name far5 up type vlan id 5
for number in 1 2 3 4 5; do ip -n x-far address add "10.90.$number.2/24" dev "far$number"; done
for number in 1 2 3; do ip address add "10.90.$number.1/24" dev br-int; done
