# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Delete the state that ovn-controller has left in the switch database before ovs-vswitchd starts.

OVN 24.03.8, 25.03.3, 25.09.3 and 26.03.1 keep flow-restore-wait set on gateways, and clear it only after reaching the southbound database. If
ovs-vswitchd starts with the flag, no bridge forwards packets, including one that leads to that database.

The BFD settings of the tunnels also persist. With them, other chassis would return traffic to a booting gateway that has no flows yet.
"""

from __future__ import annotations

FLAG = "flow-restore-wait"
# The key in external_ids with which ovn-controller records that it has set the flag.
MANAGED_RESTORE = "ovn-managed-flow-restore-wait"
# The arguments of ovs-vsctl that delete both.
CLEAR = ("remove", "Open_vSwitch", ".", "other_config", FLAG, "--", "remove", "Open_vSwitch", ".", "external_ids", MANAGED_RESTORE)
DROP_IN_FILE = "etc/systemd/system/ovs-vswitchd.service.d/overlay-ovn-flow-restore.conf"
DROP_IN = f"""\
# Managed by the Ansible collection overlay.ovn. Manual changes are overwritten.
# Some ovn-controller releases leave {FLAG} set, which stops all bridges until they reach the southbound database.
# A reload needs the flag to restore the flows, and deletes it afterwards.
[Service]
ExecStartPre=-/bin/sh -c '\\
  ovs-vsctl --timeout=10 --if-exists get Open_vSwitch . external_ids:{MANAGED_RESTORE} | grep -q true || exit 0; \\
  systemctl is-active openvswitch-switch openvswitch | grep -q reloading || \\
  ovs-vsctl --timeout=10 --no-wait {" ".join(CLEAR)}'
# A gateway without flows must not answer BFD. ovn-controller enables it again when it has read the southbound database.
ExecStartPre=-/bin/sh -c '\\
  systemctl is-active openvswitch-switch openvswitch | grep -q reloading || \\
  ovs-vsctl --timeout=10 --bare --columns=interfaces find Port external_ids:ovn-chassis-id!=none | \\
  sed -n "s/..*/-- clear Interface & bfd/p" | xargs -r ovs-vsctl --timeout=10 --no-wait'
"""
