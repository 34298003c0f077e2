# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The accepted differences, by the release that introduces them. An entry applies only to comparisons with an earlier release.
#   corrects      the wrong result of the earlier releases. A better default is no reason.
#   differences   regular expressions for the lines that compare-effects, the update part and test_returned_keys.py print

0.4.0:
  - corrects: Masqueraded traffic of instances and containers could reach the tunnel and database ports of OVN.
    differences:
      - 'added host \S+ _underlay_firewall\[\]'
      - 'host \S+ apt\[\].* name=\["nftables"\]'
      - 'host \S+ lineinfile\[/etc/overlay-ovn/optional-roles\].* line=underlay_firewall'
  - corrects: The ARP filter hid gratuitous ARP from the router, so it did not follow an address that moved.
    differences: ['(added|removed) row ACL\[to-lport 600 outport == "\S+-lsp-router" && arp\.op == 1 ']
  - corrects: Packets for closed ports and unused addresses looped between the router and the uplink.
    differences: ['added row Logical_Router_Policy\[[12] inport == ("\S+-lrp-ext") && outport == \1 ']
  - corrects: A router without an IPv6 uplink competed with the real router behind an external interface.
    differences: ['gained ipv6_ra_configs\.router_preference=LOW$']
  - corrects: With multicast snooping, members lost their groups after five minutes.
    differences: ['gained other_config\.mcast_(eth|ip4|ip6)_src=']
  - corrects: After one of two gateways crashed, the other had no BFD peer left and did not take over.
    differences: ['added row (HA_Chassis|HA_Chassis_Group|Logical_Switch_Port)\[.*[:-]witness\]']

0.5.0:
  - corrects: A condition that excluded one host from an import failed the run.
    differences: ['^when-(site|gateway|instances): exit status 2 became 0$']
  - corrects: Mitogen was turned off, so hosts behind mitogen_via were unreachable.
    differences: ['^strategy-mitogen: exit status 4 became 0$']
  - corrects: A deployed host that could not install nftables failed the run.
    differences:
      - '^no-repository: exit status 2 became 0$'
      - '_underlay_firewall\[\] (lost optional=false|gained (optional|best_effort)=true)$'
  - corrects: A guessed source address deleted a working rule of ufw or firewalld.
    differences: ['_host_firewall\[\] gained keep_sources=']
  - corrects: The default actions of ACLs blocked the network's DNS resolver, or its replies.
    differences: ['added row ACL\[to-lport 201 (0\]|.*\.dst == 53\b)']
  - corrects: The first dry run of tasks for a bridge and its ports failed. The role passes this option to keep its own behavior.
    differences: ['host \S+ ovs_(bond|patch)\[\S+\] gained require_bridge=true$']
  - corrects: After decommission, the witnesses stayed outdated until the next run of site. A network with one gateway has none.
    differences: ['^when-decommission: removed row (HA_Chassis|HA_Chassis_Group|Logical_Switch_Port)\[.*[:-]witness\]']
  - corrects: >-
      An older release would revert the corrections above, so site raises the stored format. Until site has run, ovn_plan_verify reports
      that change like any other.
    differences: ['^verify: exit status 0 became 2$']
  - corrects: A healthy report of status filled several screens. Its JSON file keeps all keys, and gains the tables under details.
    differences: ['^when-status: host localhost copy\[DIRECTORY/status\.json\] (lost|gained) checksum=']

0.6.0:
  - corrects: Certificates were renewed only in their last 60 days, so those of a site that ran site twice a year expired.
    differences: ['host \S+ _certificates\[\] gained certificates\.\w+\.(ca_expires|renew_early)=']
  - corrects: The status playbook failed for an instance whose outside traffic was restricted on purpose.
    differences: ['^update: status: exit status 2 became 0$']
  - corrects: The sandbox broke a command that a drop-in added to a service.
    differences:
      - '^update: backup: exit status 1 became 0$'
      - '^update: host2 \S+/overlay-ovn-backup\.service lost (SystemCall|CapabilityBoundingSet|Protect|PrivateDevices|RestrictNamespaces)'
      - '^update: host3 \S+/overlay-ovn-backup\.service lost (Protect|PrivateDevices|RestrictNamespaces)'
  - corrects: Each retry of a failed backup unit deleted an older backup.
    differences: ['^update: \S+ \S+/overlay-ovn-backup\.service gained RuntimeDirectory(Preserve)?=']
  - corrects: The instance_nic role skipped an evacuated host in a play for only that host.
    differences: ['^update: (evacuated-play-ping|stopped-play): exit status [12] became 0$']
  - corrects: The instance_nic role rejected a shared list that was built from parts.
    differences: ['^update: templated-play(-ping)?: exit status [12] became 0$']
  - corrects: In a provider network, the ACL of one NIC dropped one-way TCP through a NIC without ACLs.
    differences:
      - '^provider: added row (Port_Group\[|ACL\[\S+ 1 (in|out)port == @)unfiltered_overlay_lan\]'
      - '^provider: row \S+-vpn-eth0\] gained in=Port_Group\[unfiltered_overlay_lan\]'
  - corrects: A provider NIC without port security could send only IP and ARP, and its move was not announced.
    differences: ['^provider(-balancer|-late-balancer)?: row \S+ gained port_security=[0-9a-f:]{17}$']
  - corrects: The two corrections above are pending work, which ovn_plan_verify reports until site has run. The drift playbook passes.
    differences: ['^provider-verify: exit status 0 became 2$']

0.7.0:
  - corrects: While apt waited for another updater, the service policy forbade that updater's restarts.
    differences: ['host \S+ apt\[\S*\] gained lock_timeout=0$']
  - corrects: A pool sent connections to a member that was stopped when its health check was created.
    differences: ['^\S+: added host \S+ _drop_backends\[\]: chassis=\[\],']
  - corrects: The upgrade playbook ignored ovn_upgrade_timeout while it recorded the pinned chassis.
    differences: ['upgrade_step\[record_pinning\] gained timeout=']
  - corrects: A UDP stream to a published port stayed untranslated if it arrived early in the host's boot.
    differences: ['^update: added host2 \S+/early-overlay-ovn-bridge-published\.service']
