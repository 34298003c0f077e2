# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files that the central role generates, as format strings. Editing one changes every site, and may restart its services."""

from __future__ import annotations

OPTIONS = """\
# Options of ovn-ctl for the databases and ovn-northd. Written by the role overlay.ovn.central.
{variable}="{arguments}"
"""
FIREWALL_RULES = """\
# Only central hosts reach the ports at which a chassis' certificate would have all rights. Written by the role overlay.ovn.central.
table inet overlay_ovn_central
delete table inet overlay_ovn_central
table inet overlay_ovn_central {{
  chain input {{
    type filter hook input priority filter; policy accept;
    tcp dport {{ 6643, 6644, 16642 }} jump central
  }}
  chain central {{
    iif lo accept
{accept}
    # By this checksum the role sees whether the kernel has these addresses.
    counter drop comment "{checksum}"
  }}
}}
"""
SOUTHBOUND_DROP_IN = """\
# The southbound database does not start without the rules that guard its ports.
[Service]
ExecStartPre=/usr/sbin/nft -f {rules}
"""
NFTABLES_COMMENT = "# This service flushes all rules, also those that guard OVN's southbound database.\n"
CENTRAL_UNIT = """\
# Written by the role overlay.ovn.central.
[Unit]
Description=OVN's databases and ovn-northd
Wants=ovn-ovsdb-server-nb.service ovn-ovsdb-server-sb.service ovn-northd.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true

[Install]
WantedBy=multi-user.target
"""
DATABASE_UNIT = """\
# Written by the role overlay.ovn.central.
[Unit]
Description=OVN's {name} database
After=network.target
PartOf=ovn-central.service

[Service]
Environment=OVN_RUNDIR=%t/ovn OVN_DBDIR=/var/lib/ovn OVN_USER_ID={user}:{user}
EnvironmentFile=-/etc/sysconfig/ovn
EnvironmentFile=-{options_file}
ExecStart=/usr/share/ovn/scripts/ovn-ctl --ovn-user=${{OVN_USER_ID}} run_{key}_ovsdb ${variable}
ExecStop=/usr/share/ovn/scripts/ovn-ctl stop_{key}_ovsdb
Restart=on-failure
LimitNOFILE=65535
"""
NORTHD_DROP_IN = """\
# Written by the role overlay.ovn.central.
[Unit]
After=ovn-ovsdb-server-nb.service ovn-ovsdb-server-sb.service
PartOf=ovn-central.service

# The packaged oneshot unit stays active after ovn-northd exits, so neither systemd nor the role would start the daemon again.
[Service]
Type=forking
RemainAfterExit=no
PIDFile=%t/ovn/ovn-northd.pid
Restart=on-failure
Environment=OVN_RUNDIR=%t/ovn OVN_USER_ID={user}:{user}
EnvironmentFile=-{options_file}
ExecStart=
ExecStart=/usr/share/ovn/scripts/ovn-ctl --no-monitor --ovn-user=${{OVN_USER_ID}} start_northd ${variable}
"""
REBUILDING = """\
# The role overlay.ovn.central is rebuilding the databases, and reads the next line if it is interrupted.
# transport: {transport}
"""
