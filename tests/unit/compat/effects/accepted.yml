# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The accepted differences, by the release that introduces them. An entry applies only to comparisons with an earlier release.
#   corrects      the wrong result or unsafe default of the earlier releases, or what else users gain
#   differences   regular expressions for the lines that compare-effects, the update part and test_returned_keys.py print

3.0.0:
  - corrects: Clients behind an instance got no replies from outside, because NAT omitted the routes of NICs.
    differences:
      - 'added row NAT\[[^]]*(198\.19\.7\.0/24|10\.20\.0\.0/24|fd42:20::/64)'
      - '(added|removed) row ACL\[from-lport 10 .*/\* (overlay-web|lxd-net7) \*/'
  - corrects: A process in the namespace of a deleted instance was connected to the next instance with that namespace.
    differences:
      - 'host \S+ nics\[\S*\] gained keep_netns='
  - corrects: If the daily backup exhausted the memory, the kernel killed a database server or ovn-northd.
    differences:
      - '^update: \S+ \S+/overlay-ovn-backup\.service gained OOMScoreAdjust='
  - corrects: A change of an uplink's parent to an interface without carrier stopped its traffic.
    differences:
      - 'host \S+ uplink\[\S+\] gained wait_timeout='
  - corrects: The uplink module alone created a bridge whose traffic the host's firewall dropped.
    differences:
      - 'host \S+ uplink\[\S+\] gained skip_firewall_check='
  - corrects: The stored default of ipv6_dhcp enabled DHCPv6, whose replies can leak memory, in every network with IPv6.
    differences:
      - '^module network\w* lost (previous|document)\.networks\[\]\.ipv6_dhcp$'
  - corrects: A module could not create the first network on an uplink of the inventory.
    differences:
      - 'added row Copp\[overlay-uplink-\S+\]'
  - corrects: Health checks took the address of a gateway, which the inventory therefore moves.
    differences:
      - '(guest_config\.routes\[0\]\.via|options\.router)=10\.1\.0\.25[34]$'
      - 'options\.classless_static_route=\S+,0\.0\.0\.0/0,10\.1\.0\.25[34]\}$'
  - corrects: Chassis with a later point release than ovn-northd 25.03.0 sent neighbor solicitations from standby gateways.
    differences:
      - 'added row QoS\[from-lport 20 !is_chassis_resident\('
  - corrects: The networks of earlier releases need the format update, so a verification finds changes, and reports name them.
    differences:
      - '^(provider-)?verify: exit status 0 became 2$'
      - '^when-status: host localhost copy\[DIRECTORY/status\.json\] (lost|gained) checksum='
      - '^dry-run: host localhost copy\[DIRECTORY/plan\.html\] (lost|gained) checksum='
  - corrects: One stream to a logged ACL rule could fill the disk of a chassis.
    differences:
      - 'added row Meter\[overlay-log-'
      - 'added row Meter_Band\[.*in=Meter\[overlay-log-'
      - 'row ACL\[.* gained meter=overlay-log-'
  - corrects: A provider NIC could send packets into any network, with the tunnel address of a chassis.
    differences:
      - 'row NB_Global\S* gained external_ids\.overlay_tunnel_addresses='
      - 'added row (Port_Group|Address_Set)\[tunnel_guard_'
      - 'gained in=Port_Group\[tunnel_guard_'
      - 'added row ACL\[from-lport (1|32767) inport == @tunnel_guard_'
  - corrects: LAN machines could route into the NAT subnet of a managed bridge.
    differences:
      - '^update: \S+ /etc/overlay-ovn/bridges/(?!published)\S+\.nft gained '
  - corrects: OVN's ICMP errors and DHCPv6 replies could leak memory of ovn-controller.
    differences:
      - 'added row QoS\[to-lport 32767 \(icmp4 && ip4\.dst == 0\.0\.0\.0\)'
      - 'removed row DHCP_Options\[[0-9a-f:]+/64\]'
      - 'row Logical_Router_Port\S+ (lost ipv6_ra_configs\.address_mode=dhcpv6_stateless|gained ipv6_ra_configs\.address_mode=slaac)$'
  - corrects: A NIC could use the addresses of its neighbors and of the router, serve DHCP, and skip ACLs with forged replies.
    differences:
      - 'row Logical_Switch_Port\[\S+-instance-\S+\].* (gained|lost) port_security='
      - 'added row Port_Group\[port_security_'
      - 'gained in=Port_Group\[port_security_'
      - 'added row (ACL|QoS)\[from-lport 32767 inport == @port_security_'
      - 'removed row ACL\[from-lport [2-7] inport == '
      - 'removed row Address_Set\[assigned_\S+_ip[46]\]'
      - 'lost external_ids\.overlay_source_guard='
      # These lists are now empty, because no rule of the source guard is replaced.
      - '^module network_(nic|forward|load_balancer)( \(.*\))? lost plan\.names\.(add|destroy)\[\]$'
  - corrects: OVN's own packets showed private names and addresses to the uplink.
    differences:
      - 'added row QoS\[to-lport 3276[67] flags\.loopback == 1 && udp\.src == 53 '
      - 'added row Logical_Router_Policy\[32767 outport == "\S+-lrp-ext" && pkt\.mark == '
      - 'added row Logical_Router_Policy\[500 inport == "\S+-lrp-ext" && outport == "\S+-lrp-int" && eth\.mcast\]'
      - 'added row (ACL|QoS)\[\S+ 700 \S+ == \S+ && (arp\.spa|nd_ns && nd\.target) == '
  - corrects: An ingress rule also opened the sender, and an egress rule could fail health checks.
    differences:
      - '(added|removed) row ACL\[\S+ 111 inport == "'
      - '(added|removed) row ACL\[\S+ (130|301|400|499|500|501) \(*(ip && |!eth.src\[40\] && )?\(?inport == @'
      - '(added|removed) row ACL\[to-lport 0 \(?(in|out)port == @'
      - 'added row ACL\[from-lport (200 \(arp |201 ip[46]\.src |501 \(eth\.dst )'
      - 'removed row ACL\[to-lport 2 1\]'

2.0.0:
  - corrects: The networks of earlier releases need the format update, so a verification finds changes, and status names them.
    differences:
      - '^(provider-)?verify: exit status 0 became 2$'
      - '^when-status: host localhost copy\[DIRECTORY/status\.json\] (lost|gained) checksum='
  - corrects: Overlapping runs of the upgrade playbook could take two RAFT members down together.
    differences:
      - 'added host \S+ upgrade_step\[claim\]'
      - 'host \S+ upgrade_step\[\S+\] gained run_id='
  - corrects: Machines on an uplink could route into NAT subnets, and through a router to its peers.
    differences:
      - 'added row ACL\[from-lport 1[01] \(?eth\.dst == \S+ .* /\* \S+ \*/\]'
      - 'added row Logical_Router_Policy\[510 inport == "\S+-lr-lrp-ext" && ip[46]\.dst == .* // \S+-lrp-peer-'
      - 'added row Logical_Router_Policy\[500 inport == "\S+-lr-lrp-ext" && outport == "\S+-lrp-peer"\]'
  - corrects: A standby gateway attracted inbound traffic, and routers sent errors to the uplink's multicast senders.
    differences:
      - 'added row (ACL|QoS)\[from-lport 2[01] !is_chassis_resident\('
      - 'row Logical_Router_Port\[\S+-lrp-ext\] gained options\.gateway_mtu_bypass=eth\.mcast$'
  - corrects: A managed bridge lent the host's identity to instances, and made the host route between its physical interfaces.
    differences:
      - 'host \S+ uplink\[\S+\] gained bgp_peer_addresses='
      - '^update: \S+ /etc/overlay-ovn/bridges/(?!published)\S+\.nft gained '
  - corrects: An egress rule or default action that allowed a packet also opened its receiver.
    differences:
      - '(removed row ACL\[to-lport 10[01]|added row ACL\[to-lport 15[01]) outport == "'
      - '(removed row ACL\[\S+ 300|added row ACL\[\S+ 130) \(.*inport == '
      # The copies of reversed egress rules, and the rows that stateless rules need.
      - '(added|removed) row ACL\[\S+ (301|400|499|501) \(*(ip && |!eth.src\[40\] && )?\(?inport == @\w+_egress_reversed'
      - '(added|removed) row ACL\[\S+ 1 .*: action=allow-stateless,'
      - 'added row ACL\[to-lport 1 0\]'
  - corrects: A NIC could match an allow rule with a forged address, or skip ACLs with the MAC address of health checks.
    differences:
      - 'added row ACL\[from-lport [2-7] inport == '
      - 'added row Address_Set\[assigned_\S+_ip[46]\]'
      - 'added row ACL\[from-lport (1|32767) inport == .* && eth\.src == \$svc_monitor_mac\]'
  - corrects: After a broadcast DNS query, a NIC reached UDP port 53 of any address despite its egress rules.
    differences:
      - 'added row ACL\[from-lport 32767 inport == \S+ && eth\.mcast && udp\.dst == 53\]'
  - corrects: By default, a failed uplink cable stopped external traffic, and pools kept the backends of a crashed host.
    differences:
      - 'added host \S+ \S*_uplink_failover\['
      - 'host \S+ \S*_uplink_failover\[\] gained upstream_routers\.'
      - 'host \S+ \S*lineinfile\[/etc/overlay-ovn/optional-roles\].*\bline=uplink_failover\b'
      - '^update: added \S+ /etc/systemd/system/\S*overlay-ovn-uplink-(monitor|failover)\.service: '
      - '^update: \S+ active units gained overlay-ovn-uplink-(monitor|failover)\.service$'
  - corrects: Before OVN 24.03.5, an instance on a further host of its list, or on its destination, missed a gateway failover.
    differences:
      - 'added row HA_Chassis_Group\[\S+:second:witness\]'
      - 'added row HA_Chassis\[1 second\] in=HA_Chassis_Group\[\S+:second:witness\]'
      - 'added row Logical_Switch_Port\[\S+:second-ls-int-lsp-witness\]'
  - corrects: By default, the databases had no backup, logs grew without limit, and modules ignored the MTU of the site.
    differences:
      - 'added host \S+ \S*backup_timer\['
      - 'host \S+ \S*backup_timer\[\S*\] lost (folder=/var/backups/ovn|keep=14|schedule=daily)$'
      - 'host \S+ \S*lineinfile\[/etc/overlay-ovn/optional-roles\].*\bline=backup_schedule\b'
      - '^update: added \S+ /etc/systemd/system/\S*overlay-ovn-backup\.(service|timer): '
      - '^update: \S+ active units gained overlay-ovn-backup\.timer$'
      - 'host \S+ \S*(apt|package)\[.*\blogrotate\b'
      - 'host \S+ apt\[\] lost name=\["ovn-central", "python3-ovsdbapp", "nftables"\]$'
      - 'row NB_Global\S* gained external_ids\.overlay_underlay='
  - corrects: The explain playbook ran a module for each recent change.
    differences:
      - '^when-explain: host \S+ undo_history\[\S+\] gained export=true$'
  - corrects: Default actions let UDP to the DHCP ports of any address pass.
    differences:
      - '(added|removed) row ACL\[\S+ 200 .*udp\.dst == 67\)'
      - 'added row ACL\[from-lport 200 arp \|\| eth\.type == 0x8035 '
  - corrects: A network without an uplink took the default route and the DNS server of an instance with several NICs.
    differences:
      - '(added|removed) row DHCP_Options\[(10\.(237\.113|91\.146|1\.0)\.0/24|fd42:2c9:1fb4:698e::/64)\]'
      - 'row DHCP_Options\S+ in=\S+-instance-c2-eth[01]\]\S+ (gained created=|lost options\.(router|dns_server|domain_name|domain_search)=)'
      - 'row Logical_Router_Port\S+ gained ipv6_ra_configs\.(router_preference=LOW|route_info=)'
  - corrects: Extra DHCP routes removed the default route, and DHCPv4 did not announce dns_search.
    differences:
      - 'row DHCP_Options.* (gained|lost) options\.(classless_static_route|domain_search_list)='
  - corrects: Instances could not resolve the names of their peers.
    differences:
      - 'row DNS\[\S+\] .* gained records\.\S+\.[^.\s]+\.ovn='
      - 'added row DNS\[(\S+\.arpa)?\] .*: options\.ovn-owned=true, (records\.\S+\.arpa=\S+\.[^.\s]+\.ovn,|created=)'
      - 'added row DNS\[\] .*: options\.ovn-owned=true, records\.\S+\.[^.\s]+\.ovn='
  - corrects: The crash of either of two gateways, even the standby, stopped the traffic to other sites.
    differences:
      - 'host \S+ \S*interconnect\[\S*\] gained (central_chassis|cold_standby|witnesses)\b'
