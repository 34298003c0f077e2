#!/bin/sh
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

# Turn a host of the kernel lab into a home server from its next boot on. Its only interface is eth0, and "console" replaces a keyboard.
set -eu
cat > /usr/local/lib/lab/kernel-network <<'END'
#!/bin/sh -eu
ip link set vec0 name console up
ip address replace "$LAB_MANAGEMENT" dev console
ip link set vec1 name eth0 address 52:54:00:00:00:11
END
printf '%s\n' '[keyfile]' 'unmanaged-devices=interface-name:console;interface-name:vec*' > /etc/NetworkManager/conf.d/lab.conf
printf '%s\n' 'auto eth0' 'iface eth0 inet static' 'address 198.18.0.11/24' 'gateway 198.18.0.1' > /etc/network/interfaces
printf 'net.bridge.bridge-nf-call-%s = 1\n' iptables ip6tables > /etc/sysctl.d/bridge.conf
ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
systemctl unmask systemd-sysctl.service
systemctl disable NetworkManager.service
# "netplan apply" fails if this unit takes more than ten seconds, as it does on a busy test machine.
mkdir -p /etc/systemd/system/netplan-ovs-cleanup.service.d
printf '[Service]\nTimeoutStartSec=300\n' > /etc/systemd/system/netplan-ovs-cleanup.service.d/lab.conf
