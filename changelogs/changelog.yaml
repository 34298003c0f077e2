ancestor: null
releases:
  0.1.0:
    changes:
      release_summary: The first release provides deployment with RAFT and TLS, networks
        modeled on LXD and Incus, low-level modules, managed bridges, BGP, IPsec,
        interconnection, upgrades, backups and monitoring.
    release_date: '2026-12-29'
  0.2.0:
    changes:
      breaking_changes:
      - ACLs - ``@external`` no longer matches direct traffic between NICs, their
        routed prefixes, the router's address, external interfaces, or neighbors reached
        through the router, **as with l3only or the network's own forwards and load
        balancers**. Add ``@internal`` or an ACL name to rules that must allow them.
      - ACLs - a network with ACLs drops packets from the uplink that have a source
        in its own subnet or routed prefixes, or that arrive through a peer's router.
      - ACLs - an ACL name in a rule matches only NICs in the same or a peered network.
        Use an address set for other NICs.
      - ACLs - an egress allow rule lets traffic into another network's NIC only if
        the networks are peered and that NIC has the same ACL. Otherwise, add an ingress
        rule.
      - ACLs - egress rules may not apply to a port that you added to an ACL's port
        group manually. Define the port as a NIC with ``security_acls``.
      - ACLs - egress rules, ACL names and ``@internal`` now allow or block all direct
        traffic of a NIC, including link-local, broadcast and multicast packets, and
        its routed prefixes.
      - ACLs - replies to ``allow-stateless`` traffic always need a rule. Use ``allow``
        to reach a forward in the same network or a peer.
      - ACLs - review your rules, because a security fix makes allow and drop rules
        match less traffic. Then run ``site``, or your own tasks that define the ACLs
        and their networks.
      - ACLs - the egress destination ``@internal`` no longer matches peered networks.
      - 'ACLs - with ``flavor: incus``, a drop rule wins over an allow rule that used
        to have the same priority.'
      - 'AWX - run the ``awx`` playbook again, so that the workflow applies only the
        approved plan. This also completes a workflow whose creation failed with HTTP
        404. AWX pulls the image before every job unless you set ``ovn_awx_image_pull:
        missing``.'
      - Automatic addresses - a new NIC skips addresses that an existing forward,
        load balancer, DHCP option or allow rule refers to. If an earlier task refers
        to the address of a later NIC, set its ``ipv4_address``.
      - BGP - if the ``bgp`` role installed FRR and nothing else uses it, run ``systemctl
        disable --now frr``.
      - BGP - replace passwords that contain a backslash or both kinds of quotes,
        because they were written to the gateways' system logs.
      - Booleans - ``y`` and ``t`` are now true, and an invalid value is an error.
        Previously, roles read ``y`` and ``t`` as false, so check ``ovn_tls`` and
        ``ovn_prune`` first.
      - Certificates - if non-root daemons cannot read certificates that were created
        with umask 027, run ``chmod 755 /etc/ovn /etc/ovn/pki /etc/ovn/pki/*`` on
        those hosts, and then run ``rotate``.
      - Comma-separated options - spaces in values such as ``virtual-parents`` are
        removed, so every item takes effect.
      - 'DNS zones - instances get records in a network''s ``dns_zone_*`` zones even
        with ``dns_mode: none``.'
      - Database validation - modules reject syntax that OVN cannot parse, an output
        or gateway port of another router, a NIC in a full subnet, and BFD on a missing
        port or disabled router, which would crash ``ovn-northd``. Evacuating the
        last gateway, or excluding an address that is in use, requires ``force``.
      - Empty runs - a playbook fails if ``--limit``, ``--tags`` or the inventory
        leaves it nothing to run.
      - External interfaces - ``site`` now sets up ``bridge_external_interfaces``
        and ``tunnels`` on the hosts. Remove unwanted ones first.
      - First run - run ``site`` before you remove resources from the inventory, because
        it adds the label that ``ovn_prune`` needs. Until then, ``drift`` can report
        boot units and interface aliases as missing.
      - 'First run - where necessary, ``site`` rewrites the ACL rows in one transaction,
        copies dynamic addresses into each port''s ``addresses``, deletes empty DNS
        rows of networks with ``dns_mode: none``, normalizes the stored settings and
        copies the undo history to all central hosts. On RPM hosts, it can restart
        ``ovn-northd`` once. No switch, router or port is recreated, and NICs keep
        their addresses.'
      - 'Forwards and load balancers - peered networks now reach internal listen addresses,
        and peered networks without NAT reach external ones. With ``flavor: incus``,
        instances reach the default target of a forward in their own network. Enabling
        a health check fails if a NIC has the source address of the probes.'
      - Gateways - a new one must pass a tunnel test, which also connects to hosts
        outside ``--limit``. ``ovn_gateway_tunnel_test=false`` skips it.
      - Health checks - the new checks can fail a site that passed before, and send
        ARP probes on the uplinks. ``ovn_status_ignore`` excludes a check. Copy ``ovn.rules.yml``
        to Prometheus again for two new alerts.
      - Host validation - ``ovs_port`` and ``ovs_bond`` reject interfaces that have
        an IP address or belong to a Linux bridge or bond. The integration bridge
        cannot change while NICs are attached. Zone files and the system ID file must
        not be symbolic links.
      - Incus clusters - a failed connection by 0.1.0 may have erased the server settings.
        Do not restart Incus before ``site`` has checked the members, and review ``incus
        config show``.
      - Managed bridges - from the next reboot on, Docker drops forwarded traffic
        again, so make the bridge's ``DOCKER-USER`` rules persistent.
      - Missing input - an undefined variable no longer deletes resources or DNS zones,
        or disconnects a site. Set the list to ``[]``, or ``ovn_interconnect_site``
        to ``""``. A list that refers to an undefined variable is an error.
      - 'Modules - ``diff`` and ``commands`` are returned even without ``--diff``.
        Some input that works in OVN causes a warning instead of an error, unless
        you set ``strict: true``.'
      - 'Modules - ``enabled: "false"`` also disables a NIC on its host. Deleting
        an Open vSwitch fake bridge fails instead of reporting no change. Tasks prefer
        a database server to its relay.'
      - Names - surrounding whitespace is trimmed, so rename affected resources first.
        Resources that exceed the new size limits can still be read and deleted.
      - Output - task names, messages and the summary's lines about hosts changed,
        and every playbook that makes changes publishes ``ovn_plan``. Update ``--start-at-task``
        arguments and scripts that match the output.
      - Packages - library updates no longer restart OVN through needrestart. Restart
        it with ``upgrade``, which now also upgrades held OVN packages.
      - RHEL - the default packages are now RDO's, but installed ``ovn25.03-*`` packages
        are kept. List them in ``ovn_central_packages`` and ``ovn_chassis_packages``,
        so that new hosts get the same release and ``site`` can skip unchanged hosts.
      - 'Reachability - ``reachable: false`` and ``only`` can fail where they passed
        before, because they also detect paths through forwards, load balancers, NAT
        and routed prefixes. Block the reported path, or set ``direct: true``. Block
        a neighbor by its ACL name instead of its addresses. A new warning names senders
        that need ``port_security``.'
      - Rebuilt sites - automatic addresses are allocated in list order, so a site
        rebuilt on an empty database can get different ones. Use ``ipv4_address``
        or ``target_instance`` wherever a resource refers to a NIC.
      - Restarts - the first ``site`` run restarts dnsmasq on managed bridges and,
        where SELinux or AppArmor applies, the interconnection databases and the BGP
        daemon.
      - 'Results - diffs list resources before rows, and large results are truncated
        unless you set ``report_rows: -1``.'
      - Routes - new conflicts between peers are errors. Existing ones cause a warning,
        and can capture traffic until you correct them.
      - Status - a host that is unreachable at the start causes exit status 2 instead
        of 4. The text in ``ovn_faults``, ``ovn_differences`` and ``ovn_drift`` was
        reworded.
      - 'TLS - an existing deployment without TLS keeps plain TCP, with a warning
        until you set ``ovn_tls``. With TLS, your own tasks and ``ovn_northbound_host:
        localhost`` need ``ssl:`` endpoints and a client certificate.'
      - Wrapper roles - variables such as ``ovn_uplink_parents`` in a wrapper role's
        defaults take effect, whereas 0.1.0 could override them. Preview the update
        with your own playbook.
      bugfixes:
      - A task that connects at the moment when the RAFT leader fails now waits for
        the next leader.
      - Plans no longer count the patch ports of ``ovn-controller`` among the deletions
        of a bridge.
      - acl_log - read syslog files and entries after a damaged line. A date in ``until``
        includes the whole day.
      - bgp, interconnect, uplink - adapt the daemons to AppArmor and SELinux.
      - central - changing ``ansible_managed`` no longer restarts the databases.
      - chassis, uplink - a dry run no longer fails for a bond, patch port or uplink
        on an Open vSwitch bridge that the same run creates.
      - import_lxd - validate the imported variables, and name the prefixes that BGP
        would no longer announce.
      - interconnect - keep gateways that the inventory lacks, and read the string
        ``false`` in ``ovn_interconnect_site`` as off.
      - lxd - connecting an Incus cluster no longer erases its configuration, and
        a failed update changes no key.
      - network - a new gateway no longer displaces the active one on a managed bridge.
      - network_acl - ``allow-stateless`` no longer loses replies when another NIC
        has a stateful rule.
      - networks - a ``requested_chassis`` with several chassis is no longer read
        as one name.
      - networks - reject changes that chassis would ignore during a fail-safe upgrade
        or rollback.
      - reachability - trace stateless replies, prefixes in ``port_security``, and
        a backend's connections to its own listen address correctly.
      - site - ``ovn_plan.changed`` was false for some changes, and the tag ``ovn_external_ports``
        was rejected.
      - site - prune nothing if an inventory source cannot be parsed. Keep networks
        that are peered with another site, and NICs that are still a target.
      - status - report IPsec tunnels that stopped working, and NICs that are unclaimed
        or whose interface is down.
      - teardown, decommission - stop deleted boot units, and delete empty files and
        directories.
      - uplink - a router that does not answer the gateway's ping no longer fails
        the run.
      major_changes:
      - Docker and Podman - with the NIC types ``docker`` and ``podman``, ``--network
        NAME`` and Compose give a container its NIC at every start, without a playbook
        run.
      - Health checks - ``status`` groups findings by cause, and detects lost flows,
        frozen daemons, missing certificates, broken uplinks and blocked tunnels without
        BFD.
      - Live migration - with ``migrate_to``, traffic follows a virtual machine to
        its new host.
      - Plans - every playbook that makes changes ends with a summary of deletions,
        restarts, gateway moves and failed hosts. A dry run of ``site`` prints a plan
        ID, and ``ovn_plan_id`` applies only that plan.
      - Port security - ``port_security`` limits a NIC to its own addresses, and ``shared_addresses``
        reserves virtual IP addresses.
      - Published ports - a forward with ``host`` publishes ports on the address of
        a gateway that has a managed bridge.
      minor_changes:
      - Files on hosts are replaced atomically, and keep their SELinux labels.
      - Forwards follow the address of a NIC with ``target_instance`` and ``target_device``.
      - More LXD and Incus input is accepted, such as the lease time ``1d``, the range
        ``::100-::200`` and pasted ``lxc network show`` output. Several harmless mistakes
        cause a warning instead of an error.
      - Playbooks plan their work in Python, so they run fewer tasks. For tuning,
        see ``ovn_gather_network_facts`` and ``ovn_module_launcher``.
      - site - warn about ports that ufw blocks, overlapping routes, and features
        whose settings disappeared.
      - upgrade - restart daemons that use a replaced library.
      release_summary: This release connects Docker and Podman containers, publishes
        ports on a host's own address, prepares live migrations and can apply only
        an approved plan. It closes several ways around ACLs, which takes effect when
        you run ``site``. Read the porting guide first. It covers every installation
        that reports version 0.1.0, so yours may already have some of the changes
        and fixes. The update procedure is in ``docs/docsite/rst/guide_installation.rst``.
      security_fixes:
      - ACLs - an ACL on one NIC could allow or block traffic to NICs in unrelated
        networks.
      - ACLs - an instance could avoid rules with link-local, routed or forged addresses.
        A host on the uplink could match ``@internal``, or enter through a peer network's
        router.
      - BGP - a password with a backslash or both kinds of quotes was written to the
        gateways' system logs. **Replace such passwords.**
      - Cluster firewall - modified rules were neither reported nor repaired.
      - Managed bridges - a bridge kept Docker from setting the ``FORWARD`` policy
        to ``DROP`` at boot.
      - NICs - a new NIC could get the address, and thus the traffic, of an existing
        forward target, backend, DHCP option or allow rule.
      - NICs - with the userspace datapath, an instance could send ARP and IPv4 packets
        to its host, bypassing OVN. The host side now has ``arp_ignore`` and ``rp_filter``
        set.
      - 'Reachability - ``reachable: false`` and ``only`` passed despite one-way delivery,
        if only an outage blocked the path, or if the target was exposed through link-local
        addresses, broadcast, multicast or the router.'
      - Reachability checks missed paths through forwards, load balancers, NAT rules
        and routed prefixes.
      - Routes - a NIC route could capture the traffic of another peer or site.
      - Templates - on ansible-core 2.16 to 2.18, text from LXD, Incus, hosts and
        databases could run lookups on the controller and reveal BGP passwords. The
        inventory plugin also evaluated the names that a chassis reports.
      - User-supplied names were not escaped in systemd units, shell commands and
        zone files.
    modules:
    - description: Make OVN networks available to Docker and Podman.
      name: container_driver
      namespace: ''
    - description: Report the state of the Docker and Podman NICs of a host.
      name: container_info
      namespace: ''
    - description: Exempt the OVN services of a host from needrestart.
      name: host_integration
      namespace: ''
    - description: Publish ports of OVN instances on a host's own addresses.
      name: published_ports
      namespace: ''
    - description: Test whether the tunnels of an OVN chassis carry packets.
      name: tunnel_info
      namespace: ''
    objects:
      role:
      - description: Make OVN networks available to Docker and Podman.
        name: containers
        namespace: null
      - description: Publish ports of instances on a host's own addresses.
        name: published_ports
        namespace: null
    release_date: '2026-12-29'
  0.3.0:
    changes:
      breaking_changes:
      - AWX jobs warn about ``ovn_*`` variables of the group ``all``, which AWX keeps
        after they are deleted from the repository. The example inventory uses the
        parent group ``ovn``. Move your variables to such a group, and delete them
        from the inventory's Variables field in AWX.
      - 'Copied playbooks - a copy of an earlier release''s ``site.yml`` or other
        playbook can fail, because it depends on private variables and plugins. Replace
        the copy with an import, such as ``import_playbook: overlay.ovn.site``, and
        put your own plays before or after it.'
      - First run - run ``site`` without ``--limit`` or ``--tags`` to update the rows
        of existing networks, ACLs, forwards and load balancers. Open TCP connections
        are kept.
      - Hosts on the uplink can no longer reach the internal listen addresses of a
        network with NAT. Give a service that they need an external listen address.
      - Imported playbooks - the ``vars`` of an import now apply to all hosts. Previously,
        setting group names there turned off backups and metrics, and skipped IPsec.
        Preview the update with your own playbook.
      - MAC addresses - routers now forget learned MAC addresses. Before OVN 24.03.6,
        that of the upstream router expires even while it is in use, which loses a
        few packets. On those releases, set ``ipv4_gateway_hwaddr`` and ``ipv6_gateway_hwaddr``
        on the uplink.
      - Templates - playbooks and roles gather the facts that settings use, also from
        hosts outside ``--limit``. A template that could not be evaluated used to
        count as unset, so ``instances`` could disconnect a NIC whose ``ovn_system_id``
        came from a fact. Such a template now takes effect or causes an error, so
        preview the update.
      - The execution environment enables pipelining. For hosts whose sudo has ``requiretty``,
        set ``ansible_pipelining=false``.
      - awx playbook - an inventory file that cannot be parsed fails the synchronization,
        instead of making jobs delete its resources. Run the playbook again to update
        an existing inventory source.
      - awx playbook - credentials that were attached by hand stay attached, unless
        ``ovn_awx_credentials_exclusive`` is true.
      - awx playbook - set ``ovn_awx_playbooks_url`` if you relied on its default,
        which was removed for security reasons.
      - containers role - the first NIC with an uplink carries a container's outbound
        traffic, whatever its other networks are called and whichever containers are
        stopped. Restart containers that have several networks.
      - containers role - the names in a container's own Docker networks take precedence
        over instance names. To reach an instance with the same name, add its domain,
        as in ``db.ovn``.
      - firewalld - if you ran the ``--add-port`` command that earlier releases suggested,
        replace those ports with rules that admit only your OVN hosts.
      - northbound modules - reject new values that the site's OVN release would misread,
        such as ``migrate_to`` before 22.06, a subnet in a port's ``arp_proxy`` before
        23.06, and DHCP options or match fields of a later release. Warnings about
        ignored keys consider the patch release. Remove a rejected value, or upgrade
        OVN.
      - playbooks and roles - fail before any change if a host is a chassis or central
        host of another OVN deployment, instead of taking it over. ``ovn_deployment_force``
        overrides this.
      - status playbook - send a packet through each network's router to the uplink's
        gateway, and fail if the path is dead. ``ovn_status_probe_routers`` turns
        this off, and ``ovn_status_skip`` excludes networks and instances from test
        packets.
      - status playbook - with more than 33 chassis, test frames and path MTU probes
        cover a sample of the tunnels, which the report describes. Set ``ovn_status_tunnel_peers``
        to 0 to test all pairs.
      bugfixes:
      - A floating IP with ``ipv4_address_external`` or ``ipv6_address_external``
        no longer blocks outbound TCP on OVN 26.03.
      - A managed bridge accepts OVN ranges that overlap DHCP ranges from which it
        assigns no addresses.
      - ACLs no longer block health checks on OVN 26.03. A backend that OVN cannot
        check causes a warning, and a health check that no backend can pass is turned
        off.
      - IPv6 listen addresses outside the uplink's subnet answer neighbor solicitations
        on OVN 26.03.
      - In AWX jobs, long summaries, diffs, reports and errors are printed as several
        events, because AWX truncates each event to 1,024 characters. The summary
        begins with deletions and restarts.
      - Names of instances with one address family resolve without a delay.
      - Reordering the inventory's hosts no longer restarts ovn-northd, changes ``ovn-remote``
        or the plan ID, or moves an external tunnel.
      - Routers forget learned MAC addresses, so traffic recovers after the upstream
        router is replaced.
      - Running UDP streams follow changes to forwards, load balancers, NAT addresses
        and published ports.
      - The execution environment can be built from a release tarball.
      - awx playbook - warn if another inventory repository replaces that of the existing
        site.
      - chassis - a dry run that replaces a certificate no longer reports a change
        to the TLS settings of Open vSwitch.
      - chassis, upgrade - with OVN 24.03.8, 25.03.3, 25.09.3 and 26.03.1, a gateway
        that reaches the databases through an Open vSwitch bridge now returns after
        a reboot or a restart of Open vSwitch. The next ``site`` run adds a systemd
        drop-in and restarts nothing. Upgrades, rollbacks and the removal of a chassis
        no longer leave ``flow-restore-wait`` set.
      - containers role - the Docker driver logs its errors, supports a daemon with
        its own mount namespace, and starts through Python, as the SELinux policy
        requires.
      - evacuate, return_to_service, decommission - a second import in one run no
        longer acts on the hosts of the first.
      - instance_nic - the role no longer skips new instances after the ``network``
        role has run with other input.
      - instances - a port is no longer moved to a chassis that is not registered.
      - modules - restart with ``/usr/bin/python3`` if Ansible selected a Python that
        lacks the libraries, such as ``python3.12`` on RHEL 9.
      - playbooks - later errors and the summary repeat why a host was unreachable,
        with the remedy for the password prompt of sudo-rs.
      - reachability - detect replies that a forward captures, forwards without a
        target, and a sender that is its own unhealthy backend.
      - reachability - do not crash with OVN 25.03 if the sender is one of the backends
        of a load balancer.
      - roles - errors include the cause that a built-in module returned, such as
        the package that dnf could not find.
      - roles - warn if firewalld does not answer, instead of assuming that there
        is no firewall.
      - site - a failed dry run issues no plan ID, and ``--start-at-task`` fails instead
        of doing nothing.
      - site - pruning no longer deletes resources that a concurrent run created after
        the planning.
      - site playbook - manual changes to IPsec, interconnection, LXD and external
        ports change the plan ID, and an unchanged site skips their roles.
      - status playbook - a working instance that ignores pings causes a warning instead
        of an error.
      - status playbook - an unmanaged ACL or router policy no longer excuses a lost
        ping.
      - status playbook - the remedy of ``gateway-missing`` covers a site with two
        gateways, in which the crash of either one stops the external traffic of networks
        without an instance on a third chassis. The manual now recommends three gateways.
      - topology - a rollback restores a reference by name that was already dangling
        before the change.
      - uplink - on a Docker host with a managed bridge, IPv4 forwarding is disabled
        again on the host ends of NICs after a reboot.
      minor_changes:
      - A forward on a network's NAT address can have a default target.
      - An ACL rule causes a warning if a rule with a higher precedence matches all
        of its packets.
      - An ACL rule that lists more than 48 NICs of a network is split into several
        rows, so a new NIC no longer reinstalls all of its OpenFlow rules. The next
        run of ``site`` updates existing rows and keeps open connections.
      - The collection includes a Molecule scenario, ``extensions/molecule/default``,
        that deploys your own inventory or wrapper role to isolated Podman containers.
      - The new playbook ``overlay.ovn.validate`` checks an inventory without root,
        hosts or OVN, and reports all independent errors. If the controller has OVN,
        it also evaluates ``ovn_expectations`` on temporary databases.
      - Uplinks - with ``shared_switch``, the networks of an uplink share one external
        switch. Without it, only about 55 networks on one gateway answer ARP and NDP.
      - awx playbook - add ``ovn_awx_name`` for several sites in one AWX, ``ovn_awx_confirm_teardown``,
        ``ovn_awx_inventory_branch``, ``ovn_awx_playbooks_credential``, ``ovn_awx_registry_credential``,
        ``ovn_awx_approval_timeout``, ``ovn_awx_skip_empty_approval`` and ``ovn_awx_workflow_survey``.
        The workflow prompts for a limit and tags.
      - central and chassis roles - ``ovn_pypi_libraries`` installs ovsdbapp and pyroute2
        from PyPI into a private directory.
      - central and chassis roles - on the RHEL family, use the packages of the CentOS
        NFV SIG or Fast Datapath if RDO is not enabled. Hosts keep their installed
        release.
      - chassis - warn if the userspace datapath cannot use the tunnel address, because
        the address is not on a bridge.
      - containers role - ``ovn_container_pools`` gives a host a block of addresses
        that any Docker or Podman container can use.
      - health_info - the option ``peers`` limits the tunnels that are probed and
        returned.
      - instance_nic role - the NIC option ``compose_project`` reserves a NIC of type
        ``docker`` for one Compose project.
      - network role - add ``ovn_max_gateways``, ``ovn_northd_probe_interval`` and
        ``ovn_northd_backoff_interval``. The ``site`` playbook warns when a site needs
        them or ``shared_switch``.
      - networks - a task without changes evaluates ``expectations`` without copying
        the databases, or only validates them with ``verify_unchanged=false``. With
        unchanged networks, ``site`` traces only at the end of the run, unless ``ovn_simulate=required``.
      - networks - the option ``prune.only`` limits pruning to reviewed resources.
      - networks_info - return ``tunnel_ports``. cluster_info - return ``configuration.members``.
      - reachability - NICs that the logical flows treat alike share their traces,
        which speeds up expectations between large groups.
      - site - the summary lists the work that a failed run did not apply, and instance
        interfaces that have no logical port.
      - site playbook - hosts without work run only two tasks, and the task names
        list the roles that each play can run.
      - site playbook - verify before any change that apt, dnf or pip can find the
        missing packages, and print the command that enables the repository.
      - status playbook - add the checks ``external-port-drift``, ``lxd-connection``
        and ``lxd-restart``.
      - status playbook - check the routes and DNS settings of running containers,
        and warn if Docker does not know an address.
      - status playbook - compare each host's system ID, addresses, southbound database
        and port bindings with the inventory. Report cloned hosts, full connection
        tables, unmanaged rules and host interfaces without a logical port.
      - status playbook - the check ``router-address`` reports addresses that do not
        answer ARP or NDP, and ``uplink-capacity`` warns before an uplink has too
        many networks.
      - teardown playbook - with ``ovn_teardown_confirm=false``, it runs only in check
        mode.
      - uplink role - ``ovn_docker_firewall`` lets managed bridges pass Docker's firewall,
        and lets instances reach published ports on a Docker host. It replaces the
        hand-written drop-in for ``docker.service``.
      release_summary: This release lets hundreds of networks share one uplink, gives
        containers addresses from pools, validates inventories without hosts, and
        tests the routed path in ``status``. It also corrects settings from templates
        and imported playbooks that were silently ignored. The first run of ``site``
        updates existing rows and keeps open connections. The update procedure is
        in ``docs/docsite/rst/guide_installation.rst``.
      security_fixes:
      - awx playbook - ``ovn_awx_playbooks_url`` no longer defaults to a GitHub repository
        that the project does not own. Without the variable, an existing AWX project
        keeps its URL, unless it is that former default.
      - roles - the suggested firewalld commands open ports only for the other OVN
        hosts. Earlier releases suggested ``--add-port``, which opens Geneve and the
        databases to the whole zone.
    fragments:
    - 0.3.0.yml
    - awx.yml
    - containers.yml
    - copied-playbooks.yml
    - deployment-and-releases.yml
    - feature-survey.yml
    - inventory-and-plan.yml
    - inventory-tests.yml
    - large-sites.yml
    - many-hosts.yml
    - platforms.yml
    - rule-and-expectation-cost.yml
    - status-real-path.yml
    - traffic.yml
    modules:
    - description: Make running UDP streams follow a changed forward, load balancer
        or NAT address
      name: udp_flush
      namespace: ''
    plugins:
      connection:
      - description: Run tasks in the containers of a test lab
        name: lab
        namespace: null
    release_date: '2026-12-30'
  0.4.0:
    changes:
      breaking_changes:
      - Load balancers turn off a health check if all of its backends have several
        chassis in ``requested_chassis``, and warn about that. The check takes such
        a backend offline on every chassis but the first, and still does so in a pool
        that also has other backends. For a working check, request only one chassis.
      - Run ``site`` on all hosts of every site to install the underlay firewall.
        Until then, ``status`` fails for hosts that forward packets, and ``drift``
        can fail for any host. The firewall installs nftables and turns on connection
        tracking. If a database relay, or a client without TLS, runs behind a NAT
        bridge of an OVN host, first add its address to ``ovn_underlay_firewall_clients``.
        To opt out, set ``ovn_underlay_firewall`` to ``false``.
      - awx - run the ``awx`` playbook again to update the workflow. It then no longer
        runs ``OVN drift``, so schedule that template to detect unmanaged rows.
      - central role - if you set ``ovn_central_election_timer`` and later changed
        the timer with ``ovs-appctl``, update or remove the variable. The role now
        applies it to both databases. Without the variable, a cluster keeps its timer.
      - central, interconnect, lxd and pki roles - if your own play uses the ``free``
        or ``host_pinned`` strategy, set its ``strategy`` to ``linear``. The roles
        now fail instead of restarting or changing cluster members, or creating CAs,
        on several hosts at once.
      - chassis role - if a gateway is also a central host and you set ``remote_probe_interval``
        to 60000, as ``site`` used to recommend, set it to 5000. The higher value
        can delay a failover by two minutes.
      - containers role - running containers keep their routing rules. After the first
        ``site`` run, restart those that set their own default route, such as VPN
        clients. ``status`` warns about a tunnel that is still bypassed.
      - drift playbook - it no longer compares resources from your own tasks with
        the inventory, and its success message has changed. Use the ``drift_info``
        module for those resources, and the exit code in scripts.
      - metrics role - to get the new alerts, run ``site`` and copy ``ovn.rules.yml``
        to Prometheus again.
      - network - new router policies at priorities 1 and 2 drop packets for the uplink's
        routes that the router would send back to the uplink. If your own policies
        handle such packets, give them priority 3 or higher.
      - network - on a managed bridge, NAT also covers the internal routes of NICs.
        This closes their open outbound connections, changes their source address
        and, on OVN 23.03, breaks inbound TCP. If you route such a prefix yourself,
        first set ``ipv4_nat_routes`` or ``ipv6_nat_routes`` to false on the network.
      - network - the next run updates the rows of existing networks without closing
        connections, except those of newly translated routes. Update the collection
        on all controllers, because an earlier release does not know the new rows.
      - network - with multicast snooping, OVN now sends IGMP and MLD queries. To
        rely on another querier, set ``other_config:mcast_querier=false`` on the network's
        switch.
      - network role - if your site has only two chassis and both are gateways, set
        ``ovn_max_gateways`` to 1. Otherwise, a crash of either host still stops external
        traffic, and ``site`` warns about it.
      - network role - in an IPv4-only network with Docker or Podman NICs or pools,
        names also have an IPv4-mapped address. Connections still use IPv4, but pings
        by name and servers that bind to their own name can fail. In scripts, use
        ``getent ahostsv4`` and ``ping -4``, or set ``dns_ipv4_mapped`` to false on
        the network.
      - network role - the next run adds a witness to existing networks with exactly
        two gateways, so a third chassis loads their flows. To prevent this, set ``ovn_gateway_witness``
        to ``false``.
      - playbooks - a configured strategy, such as Mitogen's, no longer applies. The
        playbooks always use ``linear``, because ``free`` and ``host_pinned`` could
        restart several database servers at once.
      - playbooks - a run now fails before any change if all hosts of ``ovn_gateways``
        or ``ovn_interconnect_gateways`` have vanished from the inventory, as hosts
        that are disabled in AWX do, instead of making other chassis gateways. Add
        the hosts again, list the new gateways, or set ``ovn_deployment_force``.
      - playbooks - a run now fails before any change if the managed databases serve
        only chassis that the inventory lacks. A copied inventory that still named
        the original's central hosts could overwrite the original's networks and ACLs.
        If you replaced all chassis, decommission the old ones, or set ``ovn_deployment_force``.
      - site playbook - ``ovn_serial`` now also takes effect in the inventory. Remove
        it there if you do not want batches.
      - site playbook - if it warns that an uplink's range contains a host's own address,
        exclude that address from the range. A router that already has the address
        keeps it until then.
      - site playbook - if you used ``ovn_serial`` with release 0.3.0 and ansible-core
        2.21 or later, hosts may have been skipped. The next run applies what they
        missed, so preview it.
      - site playbook - pass ``ovn_central_group`` and ``ovn_chassis_group`` with
        ``-e`` or in the ``vars`` of an import. If setting them in the inventory would
        skip hosts, the run now fails.
      - site playbook - to leave out hosts, use ``--limit`` instead of a ``when``
        condition on the import. A skipped host now fails the run.
      - status playbook - it now fails if OVN does not answer DHCP or an instance's
        name, if another device answers for a listen address, or if the router probe
        is lost inside the gateway host. Follow the printed remedy, or exclude the
        check with ``ovn_status_ignore``.
      - status playbook - it now fails if no configured DNS server answers, or if
        a target answers only small pings. Correct ``dns_nameservers`` or the MTU,
        or add ``resolver-down`` or ``packet-size`` to ``ovn_status_ignore``. It also
        sends DNS queries and pings with the addresses of instances, and pings the
        default gateway of a host with a managed bridge. To prevent that, use ``ovn_status_skip``
        or ``ovn_status_probe_routers``.
      - status playbook - the playbook now fails if a firewall drops the packets on
        an uplink's Linux bridge, or if the uplink's port has left that bridge. Follow
        the printed remedy, or exclude the check with ``ovn_status_ignore``.
      - status playbook - the playbook now fails if a managed bridge is down or has
        lost its NAT rules, IP forwarding or dnsmasq, or if a firewall blocks the
        bridge or a published port for all clients. Earlier releases only warned about
        these outages. Resolve such warnings before you update. The checks keep the
        IDs ``bridge-drift``, ``bridge-firewall`` and ``published-port-firewall``,
        so ``ovn_status_ignore`` still applies.
      - uplink - ``docker_firewall`` and ``ovn_docker_firewall`` also apply to an
        uplink on an existing Linux bridge. They accept all packets that enter and
        leave through that bridge, including those of other virtual machines. If you
        relied on Docker's firewall to block some of them, add rules to ``DOCKER-USER``.
      - validate playbook - it now rejects more of the input that ``site`` rejects,
        and inventory files that Ansible parses only partly. Run it once before you
        update your CI jobs. Also update scripts that match the option paths in the
        errors of ``site``.
      bugfixes:
      - An error no longer ends with "Nothing was changed" if earlier tasks of the
        run made changes.
      - awx - no longer turn on a prompt for variables that an administrator turned
        off, unless the workflow needs it.
      - awx - the workflow verifies with a dry run of ``site`` that has the same limit
        and tags. The former verification failed after a correct partial run, and
        passed even if host settings differed.
      - central role - ``ovn_central_election_timer`` also applies to an existing
        cluster.
      - chassis role - a gateway that boots after a crash no longer attracts traffic
        while ovn-controller has not started.
      - chassis_membership, decommission - no longer time out when a dead host is
        forced out as the last gateway of a network.
      - cluster_member, pki_authority - warn if ``election_timer`` or ``valid_days``
        has no effect on an existing cluster or CA.
      - containers role - a container that an update tool recreated with the MAC address
        of its predecessor starts with any address of the pool.
      - containers role - a container's own default route is obeyed, and ``status``
        does not report it as an error.
      - containers role - an undeclared ``--ip`` is no longer reported as a full pool.
      - drift - no longer fail because of resources that have another origin, such
        as ``ovn_extra`` or your own tasks, or because of resources and chassis in
        ``ovn_prune_ignore``. The report names what it did not compare. The ``drift_info``
        module still compares all resources.
      - explain playbook - do not report that a chassis outside the traced path cannot
        be inspected.
      - network - a router without an IPv6 uplink advertises a low preference if the
        network has external interfaces or tunnels.
      - network - keep the DHCP options and router advertisement settings that the
        network does not manage.
      - network - packets for a closed port of a forward, or for an unused address
        in the uplink's routes, no longer loop between router and uplink.
      - network - the router follows an IPv4 address that moves between instances,
        even if it is not in ``shared_addresses``.
      - network - with multicast snooping, members no longer lose their groups after
        five minutes.
      - network, network_acl, networks - a configuration with ``renamed_from`` passes
        ``validate`` and can be applied to empty databases.
      - network_nic, networks - a new NIC whose derived MAC address is in use gets
        another one instead of an error. Existing NICs keep theirs.
      - networks - a boolean in an integer option no longer makes the stored configuration
        unreadable.
      - networks, validate - a forward or pool may name an instance that is listed
        as absent, also on empty databases. A deployed pool that names an unknown
        instance causes a warning.
      - networks_info, chassis_info, reachability and the event source - a port that
        works on the second or a later one of its requested chassis is no longer reported
        as down.
      - nic, uplink - harmless values of ``rp_filter`` and ``forwarding``, which udev
        and Docker set at boot, no longer count as drift.
      - playbooks - a template in the argument of one playbook, such as ``ovn_central_backup_name``,
        no longer stops the other playbooks.
      - playbooks - every playbook can be imported with a ``when`` condition that
        is false.
      - reachability - a working load balancer with several backends no longer fails
        its expectation in a network with ``ipv4_l3only`` or ``ipv6_l3only`` and port
        security.
      - reachability - on OVN 22.03, large expectations and those from a backend to
        its own listen address no longer fail with a database error.
      - reachability - trace connections from a host on the uplink into a NAT network,
        and detect a link-local NAT address.
      - roles - with ``ovn_pypi_libraries``, a damaged installation is replaced, and
        a new one is written to disk before it is used.
      - site - a router, NIC, forward, load balancer or automatic subnet no longer
        gets a host's own address. ``site`` and ``validate`` warn about ranges, subnets
        and listen addresses that contain one.
      - site playbook - with ansible-core 2.21 and later, ``ovn_serial`` no longer
        skips hosts while reporting success.
      - site, instances and upgrade playbooks - fail if planned work did not run.
      - site, validate - detect a partly parsed inventory file even if it is the only
        one. ``validate`` fails, and ``site`` warns and removes nothing.
      - status - no longer suggest decommissioning a chassis in ``ovn_prune_ignore``.
      - status playbook - drift of one NIC or network no longer hides the offline
        backends and lost pings of others, and a fault beyond the uplink no longer
        hides lost pings between instances. ``backend-offline`` names the instance.
      - status playbook - fail if the router probe is lost in the uplink's bridges,
        or in the routing or NAT of a host with a managed bridge. Such a packet was
        reported as answered, or as having reached the uplink.
      - status playbook - the remedy of ``chassis-database`` covers a central host
        whose address has changed.
      - udp_flush - with Open vSwitch before 3.1, as on Ubuntu 22.04, a changed UDP
        forward or floating IP deleted all tracked connections of every chassis. The
        module now deletes nothing there, and warns.
      - upgrade playbook - a DNS option that the collection sets by itself no longer
        prevents a rollback to a release before OVN 24.03.
      - upgrade playbook - with RBAC, a rollback to OVN 23.03 no longer leaves the
        chassis without permission to report health checks, BFD sessions, multicast
        groups and learned MAC addresses. A chassis that tried to report them could
        not write to the database at all.
      - uplink - an uplink returns when its parent is recreated, for example by ``systemctl
        restart networking``. The next run updates the uplink's unit without interrupting
        traffic.
      - validate - accept ``ovn_extra`` as a YAML string, as ``site`` does.
      - validate - report the warnings of ``site`` about ACL rules, addresses, chassis
        settings, and external ports, and its errors for duplicate interfaces in a
        namespace, managed bridges, bonds, patch ports and ``ovn_serial``.
      - validate - with ``ovn_validate_expectations=required``, fail if ``ovn_expectations``
        is misspelt, and warn if it is empty.
      known_issues:
      - Release 0.3.0 and earlier do not check the format of the rows, and would revert
        them. After a return to 0.3.0, its ``status`` fails on gateway witnesses until
        its ``site`` has run. The underlay firewall and the units ``overlay-ovn-pool-*``
        and ``overlay-ovn-docker-networks`` stay on the hosts, unmanaged.
      minor_changes:
      - A task sends only the files that its module can import, instead of the code
        of all modules.
      - Add JSON Schemas in ``docs/schemas``, with which editors complete, describe
        and check inventories, ``group_vars`` and ``host_vars``.
      - Errors suggest the right option for common guesses such as ``uplink``, ``subnet``,
        ``mac`` and ``port``.
      - The collection no longer installs an import hook or changes the garbage collection
        settings of Ansible's main process.
      - The manual shows how Ansible reaches instances through a jump namespace.
      - awx - add the job template ``OVN validate``.
      - chassis_membership - move networks to their cold standbys, replace witnesses,
        and add the option ``keep_witness``.
      - chassis_membership_info - return the ``tunnel_addresses`` of all chassis.
      - chassis_membership_info, networks_info - return the cold standbys and the
        witness of each network.
      - cluster_member - the new option ``update_election_timer`` changes the timer
        of a running cluster.
      - containers role - after ``docker system prune``, restarting ``overlay-ovn-docker-networks.service``
        restores the networks. Podman has ``overlay-ovn-podman-networks.service``.
      - containers role - new automatic addresses avoid the whole ``ipv4_range`` of
        a pool, so that the pool can grow. Existing NICs keep their addresses. The
        ``networks`` module has the new option ``reserved_ranges`` for this.
      - containers role - one unit per pool recreates its interfaces at boot, and
        SSH no longer waits for a Docker pool. The next run replaces the units of
        the single addresses while the containers keep running.
      - dhcp_options, topology - warn about a change to a DHCP option that a network
        manages.
      - dns_zone role - with ``ovn_dns_auto_update``, ``site`` deploys the DNS servers,
        the playbooks that change instances update the records, ``rotate`` replaces
        the servers' certificates, and ``status`` checks the zones.
      - drift playbook - name the interface settings that differ.
      - instance_nic role - the ``host`` of a virtual machine can be a list. It can
        then migrate between these hosts, or start on another one after a crash, without
        a playbook run. ``status`` shows where it is, and has the new check ``nic-multiple-hosts``.
      - lab playbooks - the router answers DNS queries, also at the addresses in ``dns_nameservers``.
      - metrics role - add metrics for gateways and load balancer backends, and the
        alerts ``OVNNetworkWithoutGateway``, ``OVNGatewayMissing``, ``OVNGatewayDemoted``,
        ``OVNBackendOffline`` and ``OVNLoadBalancerDown``.
      - network - add ``ipv4_dhcp_options`` and ``ipv6_dhcp_options`` for further
        DHCP options, such as those for PXE.
      - network - add ``ipv4_nat_routes`` and ``ipv6_nat_routes``, which apply NAT
        to the internal routes of NICs, and warn about untranslated routes.
      - network - add the uplink options ``ipv4_subnet`` and ``ipv6_subnet`` for a
        gateway that is link-local or outside the subnet.
      - network - warn about unrequested router advertisements on external interfaces
        and tunnels, a link-local NAT address, many ephemeral listen ports on a NAT
        address, and ``arp_proxy`` before OVN 23.06.
      - network - with the new option ``dns_ipv4_mapped``, programs that use musl,
        as on Alpine Linux, resolve the names of instances that have no IPv6 address.
      - network role - ``ovn_max_gateways`` can be 1. The other gateway hosts are
        then cold standbys, to which ``evacuate``, ``decommission`` and ``upgrade``
        move the networks.
      - network role - a third chassis becomes the witness of each network with exactly
        two gateways, so that the crash of one gateway no longer takes the network
        offline.
      - network role - add ``ovn_gateway_detection_time``, which sets how soon BFD
        detects a crashed gateway.
      - network, networks - add the options ``chassis_standby`` and ``chassis_witnesses``.
      - network_acl, networks, site, validate - warn if an empty list of sources,
        destinations or ports makes an ACL rule match everything.
      - networks - add ``prune.report_all``, which also returns ignored resources
        and those of other origins.
      - networks - add the option ``host_addresses``, which lists addresses that must
        not be allocated.
      - networks_info - return ``requested_chassis`` and ``bindings`` for a NIC with
        several requested chassis.
      - networks_info - return each network's DHCP versions, DNS domain and DNS servers
        in ``services``.
      - nic, nics - add the option ``warn_if_missing``.
      - playbooks - warn in AWX if a fetched backup or another output file is written
        to the job's temporary directory.
      - playbooks and high-level modules - fail instead of reverting rows that a later
        release stored in a newer format. ``ovn_allow_downgrade`` overrides this.
      - roles - cloud servers whose ``ansible_host`` is a translated public address
        no longer need ``ovn_central_address`` and ``ovn_encap_ip``. They use their
        default IPv4 address. Deployed hosts keep their addresses.
      - site - with ``ovn_plan_verify``, a dry run fails if it finds changes.
      - site and status playbooks - report a firewall that drops the packets on an
        uplink's Linux bridge (``uplink-firewall``), a port that has left that bridge
        (``uplink-down``), and a host that ignores router advertisements because of
        a managed bridge (``bridge-host-ipv6``).
      - site playbook - ``ovn_host_firewall`` adds the rules that OVN hosts, managed
        bridges and published ports need to ufw or firewalld.
      - site playbook - ``ovn_package_holds`` holds the OVN and Open vSwitch packages,
        so that only the ``upgrade`` playbook updates them.
      - site playbook - delete the wrong MAC bindings that ``drift`` reports for the
        inventory's routers. The ``networks`` module has the new option ``delete_wrong_mac_bindings``
        for this.
      - 'site playbook - with ``ovn_uplink_failover: true``, networks move to another
        gateway when an uplink loses its carrier.'
      - site, validate - errors name the inventory file and line, and hide vault values.
        ``site`` reports the paths of the inventory, such as ``ovn_instances[3].nics[0]``,
        instead of those of its modules.
      - site, validate - warn about resource lists that differ between hosts or replace
        each other, unknown keys in ``ovn_uplink_parents``, misspelt groups, variables
        such as ``ovn_ipsec_enabled``, and ports that YAML reads in base 60.
      - status and validate playbooks - report which host's crash would take which
        networks offline. The ``site`` playbook warns about a layout that looks redundant
        and is not.
      - status playbook - ``backend-offline`` names the load balancer, and says when
        it has no backend left.
      - status playbook - ``ovn_status_gateway_answers`` makes a silent gateway an
        error. ``uplink-gateway`` no longer warns about a router that ignores all
        ARP probes, because ``router-path`` tells whether it is down.
      - status playbook - test DHCP, instance names, DNS servers and full-size packets
        for each network and host, also for virtual machines (``dhcp-failed``, ``name-failed``,
        ``resolver-down``, ``resolver-unconfirmed``, ``packet-size``), and report
        another device that answers for a listen address (``address-conflict``).
      - undo and central_restore playbooks - update the published ports of the gateway
        hosts to match the restored forwards.
      - upgrade playbook - adapt the stored networks to the new release of OVN, so
        that ``site`` need not run afterwards. The ``networks`` module has the new
        option ``refresh`` for this.
      - validate - add ``ovn_validate_strict``, which makes warnings fail, and ``ovn_validate_accepted_warnings``.
      release_summary: This release makes sites of two or three hosts more reliable,
        with gateway witnesses, cold standbys and optional failover when an uplink
        loses its carrier. On request, ``site`` opens the required ports in ufw and
        firewalld (``ovn_host_firewall``), holds the OVN packages (``ovn_package_holds``)
        and keeps DNS zones up to date (``ovn_dns_auto_update``). It also changes
        the election timer of a running cluster, and finds the addresses of cloud
        servers behind NAT. ``upgrade`` adapts the networks to the new OVN release,
        ``undo`` and ``central_restore`` update published ports, ``status`` tests
        DHCP, DNS and packet sizes, and tasks send less code to the hosts. ``validate``
        finds more errors and names their file and line, and ``ovn_serial`` no longer
        skips hosts with ansible-core 2.21 and later. A security fix keeps instances
        and containers behind a NAT bridge from sending packets into other networks,
        and takes effect when you run ``site`` on all hosts. Read the porting guide
        first. The update procedure is in ``docs/docsite/rst/guide_installation.rst``.
      security_fixes:
      - An instance behind a managed NAT bridge, or a container or VM behind any other
        masquerading bridge of an OVN host, could use its host's address to send tunnel
        packets into any network. It could also reach the cluster ports and, without
        TLS, the databases. The new role ``underlay_firewall``, which ``site`` and
        the ``chassis`` role apply by default, drops this traffic.
    fragments:
    - 0.4.0.yml
    - batches.yml
    - container-habits.yml
    - converged.yml
    - editor-schemas.yml
    - explain-skipped-hosts.yml
    - failure-detection.yml
    - follow-up-work.yml
    - gateway-witness.yml
    - home-server.yml
    - host-chores.yml
    - host-lists.yml
    - input-warnings.yml
    - minimum-releases.yml
    - outages.yml
    - payload.yml
    - rollback.yml
    - service-probes.yml
    - site-guards.yml
    - underlay-firewall.yml
    - validate-agreement.yml
    - workload-traffic.yml
    objects:
      role:
      - description: Allow the traffic of OVN in ufw and firewalld
        name: host_firewall
        namespace: null
      - description: Hold the OVN and Open vSwitch packages
        name: package_holds
        namespace: null
      - description: Keep masqueraded traffic from the tunnel and database ports of
          OVN hosts
        name: underlay_firewall
        namespace: null
      - description: Move gateways away from an uplink that has lost its carrier
        name: uplink_failover
        namespace: null
    release_date: '2026-12-31'
  0.5.0:
    changes:
      breaking_changes:
      - 'reachability - because of two security fixes, an expectation of isolation
        fails the module and ``status`` if UDP from source port 53 breaks it, or if
        it depends on a path that cannot be traced. Apply the printed remedy. Traffic
        does not change. ``site`` only warns, as does the module with the new option
        ``fail_on_advisory: false``.'
      bugfixes:
      - A NIC or port that is added together with an ACL no longer misses broadcasts
        and multicasts on OVN 25.03 to 26.03. The ``site`` playbook repairs existing
        ports, and so do the ``networks`` and ``topology`` modules with ``sb_connection``
        (``repaired_ports``).
      - A RAFT leader change no longer fails a waiting task with a false certificate
        error, and a task that reads continues on the new leader if the old one stops
        responding.
      - Errors suggest ``netns`` for a NIC's ``namespace``, and ``$NAME`` for an ACL
        rule that names an address set without the dollar sign.
      - Firewall warnings - iptables 1.8.7 no longer causes a false warning. The printed
        commands neither add native nftables rules to a table of iptables, nor reload
        firewalld, which discards runtime rules.
      - On OVN 23.09 and later, a router keeps answering ARP and neighbor solicitations
        for a forward with a default target whose last TCP port is removed, and for
        any address that leaves one of several load balancers. To repair an affected
        address, run ``ovn-appctl -t ovn-northd inc-engine/recompute`` on the central
        hosts.
      - The network modules warn if an instance with several hosts can miss a gateway
        failover, as on Debian 12.
      - The northbound modules also avoid the bugs of ovn-northd that affect a port
        whose ``enabled`` or multicast options change, and a parent that is created
        after its virtual port.
      - The services for uplink failover, metrics, backups, IPsec, BGP, DNS zones
        and the Docker driver no longer miss a restart or reload when a run fails
        after it has written their files.
      - The underlay firewall, ``status`` and the container drivers work where ``ip
        -details`` crashes, as on Ubuntu 24.04 with a VXLAN device.
      - acl - reject a ``name`` or ``meter`` whose backslash or double quote would
        make OVN ignore a logged ACL.
      - central role - report that a host is not in the central group, instead of
        claiming that it has no address.
      - chassis_membership, networks - do not leave a working network to gateways
        that are dead, isolated or without their uplink, unless forced. This protects
        ``evacuate``, ``decommission``, ``upgrade``, ``return_to_service``, ``site``
        and ``undo``.
      - drift playbook - a stopped instance whose network namespace no longer exists
        is no drift.
      - host_firewall role - admit the address from which a host really connects to
        the databases. A second address on a chassis could delete its rule, and a
        changed route could delete a rule from its firewalld zone.
      - instance_nic role - apply the ``ovn_instances`` of every host that runs the
        role, and reject conflicting definitions. The role used only the list of the
        first host.
      - instance_nic role - no longer return ``skipped`` from an action, which ansible-core
        is going to reject.
      - network - DNS replies also arrive if no rule and no default action is ``allow``.
        Such a network now uses connection tracking, like all others with ACLs. That
        can drop TCP which passes a NIC in only one direction, unless an ``allow-stateless``
        rule matches it.
      - network - an update from 0.3.0 or earlier, or a takeover from LXD or Incus,
        no longer adds NAT to the routes of NICs, which closed their connections.
        Networks that 0.4.0 has updated keep that NAT. Set ``ipv4_nat_routes`` and
        ``ipv6_nat_routes`` to change or pin it.
      - network - default actions no longer block a DNS server inside the network.
        The network's own instances can now reach port 53 of each address in ``dns_nameservers``,
        unless an explicit rule blocks it.
      - network and instance_nic roles - warn about unmet ``ovn_expectations`` in
        real runs of your own plays.
      - network role - a new network gets the gateways that already serve its uplink
        if the run attaches none, as with ``site --tags networks``. Networks that
        such a run left without gateways are repaired, and ``site`` does not move
        a working network to an unattached uplink.
      - network role - the default of ``dns_ipv4_mapped`` applies only to new networks.
        An existing network keeps its DNS answers until the inventory sets the option.
        The mapped addresses could break a server that binds to its own name.
      - network, dhcp_options - an address in ``tftp_server`` is sent as text instead
        of four binary bytes.
      - network, dhcp_options, logical_switch_port - a backslash in a DHCP string,
        as in a Windows boot path, no longer stops DHCP or corrupts the value. Doubled
        backslashes are still sent as one.
      - network_acl - ``@internal`` works if the name of an external interface, its
        chassis or a tunnel contains a backslash or double quote.
      - networks - the rollback data is correct if a RAFT leader change interrupts
        the reply to the transaction.
      - ovs_bond, ovs_patch, ovs_port, ovs_ssl - check mode warns instead of failing
        if a bridge or the TLS configuration does not exist yet, because an earlier
        task may create it. With the new option ``require_bridge``, ``ovs_bond`` and
        ``ovs_patch`` still fail.
      - playbooks - a configured Mitogen or ``debug`` strategy applies again, so hosts
        behind ``mitogen_via`` are reachable. ``mitogen_free`` and ``mitogen_host_pinned``
        run as ``mitogen_linear``.
      - roles - no longer start ovn-controller or attach NICs and uplinks on an evacuated
        host, unless the playbook itself evacuates the host, returns it to service,
        or has a play for only evacuated hosts.
      - site and instances playbooks - a ``when`` on the import can exclude single
        hosts again. The summary names them.
      - site and teardown playbooks - a role variable of the wrong type causes a short
        error instead of one that contains the role's whole argument specification.
        The ``site`` playbook reports it before any change.
      - site playbook - reject a new ``ovn_system_id`` for a working network's only
        gateway if ``--tags`` would leave it without one.
      - status playbook - ``bridge-drift`` on an evacuated host now advises ``return_to_service``
        instead of ``site``, which skips that host.
      - status playbook - a stopped instance, or one whose own firewall drops pings,
        is a warning instead of an error.
      - status playbook - report a managed bridge whose host has no default route
        or resolves no outside names, a silent address in ``ovn_status_outside`` on
        sites without namespaces, and a single instance without outside access.
      - status playbook - report the loss of all outside traffic as ``router-path``
        instead of a DNS fault, name a host route that overlaps a managed bridge,
        and do not attribute one network's lost pings to the path of another.
      - underlay_firewall role - a host that cannot install nftables or load the new
        rules gets a warning instead of failing, unless ``ovn_underlay_firewall``
        is explicitly true. ``status`` still fails if that host forwards packets.
      - underlay_firewall role - an address that OVN does not use, such as that of
        a VPN, no longer fails ``status`` or ``drift``. The rules omit IPv6 addresses
        if OVN uses only IPv4.
      - validate playbook - AWX shows every error of a long report.
      - validate playbook - an instance on an unknown host no longer causes false
        errors in the forwards and load balancers that name it.
      known_issues:
      - After an update from 0.4.0, ``drift`` fails on a managed bridge with NAT until
        ``site`` has applied the security fix to its firewall file.
      - If you update from 0.3.0 or earlier and skip 0.4.0, NAT on a managed bridge
        still omits the routes of NICs, and ``site`` warns about that. Set ``ipv4_nat_routes``
        or ``ipv6_nat_routes`` on the network to choose.
      minor_changes:
      - The first run of ``site`` updates the format of the database rows, so ``ovn_plan_verify``
        reports changes until then. Afterwards, release 0.4.0 changes the site only
        with ``ovn_allow_downgrade``.
      - The manual has new pages about layouts, untrusted guests, the vulnerabilities
        of Debian's OVN packages, and removed variables. Its reference lists every
        health check with its remedy, every playbook variable, and the porting notes.
      - The services for uplink failover, metrics, backups and the Docker driver run
        in a systemd sandbox. The next run of ``site`` restarts them, which interrupts
        no traffic.
      - The summary of a playbook shows the addresses of new NICs. It names added
        and changed files, units and interfaces with generated names only with ``--diff``.
      - acl, topology - warn when a port group's ACL also applies to ports outside
        the group. The option ``strict`` accepts this warning.
      - chassis_membership_info - return ``attached_uplinks``, and the ``uplink``
        of each gateway.
      - decommission playbook - select new witnesses, through the new option ``witnesses``
        of ``chassis_membership``.
      - health_info - add the option ``namespaces`` to detect stopped instances.
      - instance_nic role - the variable ``ovn_attached_nics`` gives later tasks the
        addresses, MAC address and interface of each NIC.
      - logical_switch_port, topology - warn about a ``localnet`` or ``l2gateway``
        port that has no addresses, or that keeps its VLAN although ``tag_request``
        is 0. The option ``strict`` accepts these warnings.
      - network role - warn about the resource lists of other hosts of the play, which
        the role ignores.
      - network, networks, ``ovn_networks`` - the new option ``provider`` attaches
        instances directly to the physical network of an uplink, with ACLs. They use
        its DHCP server or static addresses, and receive its broadcasts and multicasts.
      - ovs_bond - add ``mtu_request``, also for the items of ``ovn_ovs_bonds``.
      - ovs_bond, ovs_bridge, ovs_port - warn when one setting disables another, such
        as ``trunks`` on an access port or ``balance-tcp`` without LACP.
      - ovs_bond, ovs_port - ``trunks`` accepts ranges such as ``128-138``.
      - roles - add an example to the reference of each role, and a guide with a complete
        playbook.
      - roles - in your own plays, warn about misspelt variables, instances on unknown
        hosts, and settings that need the ``site`` playbook or a role that did not
        run.
      - site playbook - the summary names the evacuated hosts that were skipped.
      - site playbook - the task names no longer list roles. The loop labels show
        which roles run.
      - status playbook - ``host-unreachable`` names the networks that are probably
        offline and the next step for the site's layout. ``site`` and ``evacuate``
        refer to ``status`` when they cannot reach a host.
      - status playbook - do not send test packets that a declared ACL denies, so
        that they write no ACL log entries.
      - status playbook - print a short report. All tables are available with ``-v``,
        and under ``details`` in the JSON file.
      - status playbook - the new check ``inbound-path`` follows a test connection
        from the uplink to a target of each forward and load balancer. Instances do
        not receive it.
      - support playbook - include the firewall rules and routing rules of each host.
      release_summary: Instances can have their own addresses on the physical LAN,
        with ACLs. The roles work better in your own playbooks, and ``status`` tests
        inbound connections and guides the recovery from a dead host. This release
        also repairs several setups that the update to 0.4.0 broke.
      security_fixes:
      - Managed bridges - restarting a bridge's unit after the nftables rules were
        flushed restored NAT without the underlay firewall. Both are now loaded together.
      - 'The network modules warn if UDP from source port 53 bypasses a network''s
        ACLs, as on Debian 12 (CVE-2025-0650 in OVN), and ``reachability`` finds that
        path. Upgrade OVN, or set ``dns_mode: none``.'
      - reachability - no longer confirm isolation that depends on an external interface,
        a tunnel, another gateway or an unknown address.
      - 'roles - warn that the tunnels are not encrypted if a playbook sets ``ovn_ipsec:
        true`` but omits the ``ipsec`` role.'
    fragments:
    - dead-hosts.yml
    - firewall.yml
    - host-instances.yml
    - imports-and-strategies.yml
    - kept-defaults.yml
    - leader-change.yml
    - low-level-modules.yml
    - manual.yml
    - northd-incremental.yml
    - ovn-strings.yml
    - provider-networks.yml
    - resolvers.yml
    - role-examples.yml
    - role-warnings.yml
    - status-inbound.yml
    - summary-results.yml
    - summary.yml
    - unconfirmed-isolation.yml
    - working-gateways.yml
    release_date: '2027-01-01'
  0.6.0:
    changes:
      bugfixes:
      - The summary of playbooks that never compare the networks, such as ``evacuate``,
        says why they were not checked.
      - backup_timer - the repetitions of a failed run no longer delete older backups.
        If the unit failed after its backup, they reuse that backup until the next
        one is due.
      - drift playbook - after an update of the collection, warn instead of failing
        until ``site`` has replaced the Docker or Podman driver.
      - evacuate, return_to_service, decommission and upgrade playbooks - do not move
        a working network to a gateway whose uplink has no carrier. Without ``ovn_uplink_failover``,
        the playbooks succeeded and left the network offline. They now read the interfaces
        of both gateways, and fail before the move. An unreachable host or an unknown
        state does not stop them, and ``ovn_evacuate_force=true`` skips the check.
      - filters and lookups - no longer use the exception aliases that ansible-core
        2.23 deprecates.
      - import_lxd playbook - block the takeover of an Incus network that shares the
        router of its ``parent``.
      - instance_nic and network roles - an inventory without central hosts causes
        a clear error.
      - instance_nic role - accept a shared ``ovn_instances`` that is built with a
        template or ``set_fact`` and has an option that depends on the host. As with
        an inline list, the role uses the first host's value and warns.
      - instance_nic role - check mode accepts a network or an ACL that the imported
        ``site`` playbook would create, and an ACL of an earlier ``network_acl`` task.
      - 'modules - an ACL, port group, forward or load balancer that is deleted and
        created again takes effect, also with ``wait: none``. The deleting task waits
        for ovn-northd for up to ten seconds, and then only warns.'
      - modules - find the libraries of ``ovn_pypi_libraries`` under Mitogen, and
        libraries that an earlier task of the same run has installed.
      - network_load_balancer - check mode warns instead of failing if a pool lists
        an instance without a NIC, which an earlier task may create.
      - networks - a rollback of several changes also removes a network's first gateways
        if an earlier one of them changed the same network.
      - networks - an invalid gateway no longer causes a second error that the uplink
        has none.
      - networks_info - report a damaged network instead of crashing if it has a NIC
        with an external address and an automatic listen address.
      - northbound modules - on the newest OVN releases, setting ``mcast_flood`` on
        an existing port no longer leaves a stale flow.
      - pki_certificate - replace a certificate whose CA has expired. A restarted
        cluster with expired CAs could not be recovered, and ``status`` now prints
        the steps.
      - provider networks - a NIC without port security can send protocols other than
        IP and ARP, such as PPPoE and Wake-on-LAN, as far as its ACLs allow, and OVN
        announces its move to the physical network. The next run of ``site`` updates
        existing networks.
      - provider networks - the ACL of one NIC no longer breaks one-way TCP through
        a NIC without ACLs, such as a VPN gateway.
      - roles - a play for only evacuated hosts configures them with every role, and
        not only after the ``chassis`` role.
      - roles - wait for up to ten minutes while another process holds a lock of the
        package manager, also with ansible-core 2.16.
      - services - a command in a drop-in works again for the backup, metrics, uplink
        failover and Docker driver services. ``site`` removes the sandbox of such
        a unit and warns, unless the command has systemd's prefix ``+``.
      - site playbook - advise moving a database file away only if the other members
        have a quorum. After a move to another subnet, following that advice on every
        member left no data. The error now names ``central_recover``.
      - site playbook - after a package upgrade without the ``upgrade`` playbook,
        report the schema mismatch instead of waiting for an ovn-northd that cannot
        write to the databases.
      - site playbook - the error for a renamed host names ``ovn_system_id`` and the
        value to set.
      - status playbook - a report with errors no longer says that no single crash
        takes a network offline.
      - status playbook - if several items of ``ovn_instances`` have the same name,
        check each NIC on its own host. The playbook used the last item for all of
        them, so it could warn about a wrong ``port-binding`` and omit pings to the
        uplink's gateway.
      - status playbook - restrictions that can be intended are warnings again, unless
        ``ovn_status_outside``, ``ovn_status_gateway_answers`` or an expectation declares
        that the traffic must work. They are a single instance without outside access,
        a route in a guest, a hand-made rule that admits only known clients, a managed
        bridge that resolves no outside names, and a gateway host without a default
        route or with a silent router.
      - status playbook - the figure ``inbound connections`` is now called ``inbound
        flows inside OVN``, because it does not test the services.
      - underlay_firewall role - a temporary failure to install nftables no longer
        leaves a managed bridge without the firewall while ``site`` succeeds.
      known_issues:
      - provider networks - NICs without ACLs no longer use connection tracking. If
        you add ``drop`` or ``reject`` rules or a load balancer to the switch with
        another tool, such as ``ovn-nbctl``, these NICs can lose replies or bypass
        the load balancer. Run ``site`` afterwards, which turns the tracking on again.
        Rows that exist at the update keep working.
      minor_changes:
      - The guide to roles shows an application role that owns its NICs, ACL and load
        balancer.
      - The manual describes the upgrade from Debian 12 to 13, and how to keep a site
        running for years.
      - The repository's script ``tests/tools/quick-start`` tests the README's quick
        start on a disposable host of any distribution, locally or over SSH.
      - chassis_membership_info - return ``failed_uplinks``.
      - cluster_info - return ``northd_schema_version``.
      - container_driver - return ``update_only``.
      - evacuate and decommission playbooks - health-checked pools drop the backends
        of a host that is dead. They return with the host.
      - evacuate playbook - warn that the host's published ports are unreachable during
        the evacuation.
      - health_info - add the subset ``carrier``, which shows whether the interfaces
        of an uplink have a carrier.
      - instance_nic role - warn, with both hosts, if separate calls in one play put
        an instance on different hosts, as a loop over ``host_vars`` does if two hosts
        use the same name.
      - interconnect_database - add the option ``certificate_days``. ``interconnect_database_info``
        returns ``renewal_due``.
      - modules - on a host of the ``central`` role, a module that writes now finds
        the RAFT leader of either database without connection options. It used to
        fail unless the local server was the leader.
      - network, networks - a physical uplink needs ``ipv4_ovn_ranges`` only once
        a network with a router uses it.
      - networks_info - return ``listen_addresses``, with the effective address, TCP
        ports and target instances of each forward and load balancer. The manual uses
        it to watch services from outside with Prometheus's blackbox exporter.
      - northbound modules - warn that enabling health checks interrupts a working
        load balancer on OVN 26.09.
      - pki role - a certificate is renewed in its last year, or in the last third
        of a period shorter than three years, unless its CA expires first. For the
        certificates of earlier releases, that is 243 days before they expire. The
        deadlines of ``status``, ``ovn_plan_verify`` and the Prometheus alert are
        unchanged.
      - pki role - new host certificates last as long as their CA, and so do those
        of the interconnection databases. The new variable ``ovn_pki_certificate_days``
        sets a shorter time. Run ``rotate`` once to replace the two-year certificates
        of earlier releases.
      - pki_authority - add the options ``until_ca_expires`` and ``max_days``.
      - pki_certificate - add the options ``renew_early`` and ``ca_expires``.
      - pki_info - return ``expires`` and ``can_sign`` for each CA.
      - pki_info, site and status playbooks - warn from one year before a CA expires.
      - site playbook - a run with ``--limit`` names the UDP streams, NICs and optional
        features that its network change does not cover. The manual lists the edits
        that ``--tags networks --limit HOST`` applies completely.
      - status playbook - ``host-unreachable`` names the instances and published ports
        of a dead host, and the forwards and load balancers that use them.
      - status playbook - ``uplink-down`` and ``uplink-gateway`` name the affected
        networks, and offer ``evacuate`` if another gateway can take over.
      - status playbook - ``uplink-gateway`` warns if the router of an uplink with
        only provider networks answers no host.
      - uplink_failover role - the services take the health-checked load balancer
        backends of a crashed host out of service, except for the last online backends
        of a pool. If that host was also a central host, they briefly shorten the
        inactivity probe of ovn-northd's southbound listener, so that a standby takes
        over at once.
      release_summary: A site needs less attention. Host certificates last as long
        as their CA, maintenance playbooks avoid gateways without a carrier, and health-checked
        load balancers drop the backends of a crashed host. This release also repairs
        several setups that the update to 0.5.0 broke. Inventories and playbooks need
        no changes, unless they edit provider networks with other tools (see the known
        issues). The first run of ``site`` updates provider networks and the collection's
        services, so ``ovn_plan_verify`` can report changes until then.
    fragments:
    - applications-and-lan.yml
    - container-driver-update.yml
    - dead-backends.yml
    - gateway-carrier.yml
    - limited-runs.yml
    - long-lived-sites.yml
    - quick-start-script.yml
    - restore-working-setups.yml
    - status-instance-names.yml
    - status-losses.yml
    - summary.yml
    - undo-gateways.yml
    release_date: '2027-01-02'
  0.7.0:
    changes:
      bugfixes:
      - Molecule scenario - the upstream router now reaches ports that a host publishes
        on another address than its ``ansible_host``.
      - central role, chassis - understand the version strings of RPM builds, such
        as ``26.03.4-57.el9fdp``.
      - load_balancer - document that ``affinity_timeout`` defeats health checks.
      - modules - a task that deletes a forward, load balancer, network ACL or port
        group no longer waits for ovn-northd, which made a loop of deletions slow
        on a large site. Instead, a task that creates such a resource waits while
        ovn-northd has not processed a deletion.
      - network_load_balancer - a pool no longer sends connections to a member that
        was stopped when its health check was created. ``site``, the modules and the
        uplink failover services take it out of service if another backend remains,
        and report that as a change. It returns when its health check succeeds. The
        modules need a southbound endpoint without an RBAC role for this, and return
        ``dropped_backends``. To turn it off in ``networks``, set ``drop_backends=false``.
      - networks - choosing hundreds of automatic listen addresses is much faster.
      - pki role - a fast clock on the CA host no longer disconnects the site. Hosts
        keep their working certificates, ``rotate`` fails before any change, and ``site``
        replaces certificates that are not valid yet. It also replaces such generated
        CAs if it reaches three central hosts, and otherwise warns.
      - published_ports - a UDP stream, such as a WireGuard tunnel, no longer stays
        cut off if it keeps sending while the host boots. The manual names two exceptions.
        Hosts that publish a UDP port get the unit ``early-overlay-ovn-bridge-published.service``.
        Until ``site`` has installed it, dry runs and ``ovn_plan_verify`` report it
        as a change, but ``status`` and ``drift`` do not.
      - 'reachability module - a broadcast or multicast path that an ACL blocks is
        no longer reported as undecided because of a rule for ``@external``. This
        could fail an expectation with ``reachable: false`` between instances on different
        hosts.'
      - roles - a play for only evacuated hosts again skips a host that is down. The
        ``instance_nic`` role also skips an evacuated host if it would have to wait
        for its stopped ovn-controller, instead of failing.
      - roles - also wait for the package lock on hosts that set ``LANGUAGE``, and
        when installing the interconnection databases.
      - roles - start a service that has reached systemd's start limit. The first
        run of ``dns_zone`` could fail on a fast host where another DNS server, such
        as systemd-resolved or the one of a managed bridge, uses port 53.
      - roles, upgrade playbook - waiting for apt no longer forbids the service restarts
        of the updater that holds the lock.
      - status playbook - a RAFT member that a network fault separates from its leader
        is no longer listed as a second problem. Its finding names that fault in ``caused_by``.
      - status playbook, metrics role - a running backend whose first probes have
        no result yet causes only a warning, and its metric ``ovn_load_balancer_backend_up``
        is 1.
      - upgrade playbook - during a fail-safe upgrade or a rollback, the learned MAC
        address of the upstream router no longer expires. A host could lose external
        traffic from the restart of its ovn-controller until that of the gateway.
      - uplink_failover role - on a large or busy site, a crash no longer disconnects
        both the active ovn-northd and its standby.
      - uplink_failover role - take the backends of a host that does not boot after
        a power cut out of service.
      - validate playbook - reject an invalid ``ovn_pki_certificate_days``, as ``site``
        does.
      minor_changes:
      - For each version tag, a GitHub workflow attaches the tarball to a release
        and publishes the HTML manual.
      - Molecule scenario - it includes tests for pytest-testinfra, which address
        the hosts, instances and upstream router by name, and cannot connect to real
        hosts. To use them in an existing copy, add the directory ``tests``, and end
        ``converge.yml`` with an import of ``overlay.ovn.lab.prepare_tests``.
      - The descriptions of internal modules, filters and role entry points begin
        with ``(internal)``. Their names keep working.
      - The example inventory turns on ``ovn_uplink_failover``, and has an instance
        with an ACL as the target of its forward.
      - The guide "What you can rely on" names the parts that most sites need, how
        each feature is tested, and what stays compatible.
      - network_backend - the new module drains an instance for a rolling update.
        Load balancers with health checks send it no new connections, and keep its
        open ones. ``networks_info`` and ``status`` show the drain, and ``ovn_load_balancer_backend_up``
        omits the backend.
      - network_forward, network_load_balancer - the error for a listen address inside
        an uplink's range advises narrowing that range.
      - network_forward, network_load_balancer - warn about a target that is the address
        of another forward or load balancer, because OVN drops its traffic.
      - network_load_balancer - the ``instances`` of a pool can be plain names.
      - network_load_balancer - the option ``host`` publishes a load balancer on a
        host's own address, also beside a forward. Release 0.6.0 rejects changes while
        a load balancer has a ``host`` or a drained backend. Before you return to
        it, end all drains, delete those load balancers, and turn off ``session_affinity``,
        which would otherwise stay in effect. On hosts that publish UDP ports, disable
        and delete ``early-overlay-ovn-bridge-published.service``, which 0.6.0 does
        not maintain.
      - network_load_balancer - the option ``session_affinity`` sends all connections
        of a client to one backend.
      - nic, nics - if NICs do not come up because the ``openvswitch`` kernel module
        is missing, the error says so.
      - pki_certificate - add the option ``clocks``. The module requests a certificate
        again if it is not valid yet, and warns instead of replacing a working certificate
        with such a one. pki_info returns ``time``, and the start date of each CA.
      - site and return_to_service playbooks - warn before a network gets its second
        gateway, because established connections that use NAT can break while BFD
        starts.
      release_summary: This release is the candidate for 1.0. Load balancers can drain
        a backend, keep a client on one backend, and listen on a host's own address.
        Inventories and playbooks need no changes. If you keep a private key in the
        same file as a certificate, read the security fixes. On hosts that publish
        a UDP port, ``ovn_plan_verify`` reports a change until ``site`` has run.
      security_fixes:
      - interconnect role - a private key in ``ovn_interconnect_trusted_sites`` or
        ``ovn_interconnect_ca_cert`` is no longer passed on. One in the first variable
        was stored in a world-readable file on the database hosts, and shown in the
        diff. If you supplied one, replace that CA.
      - pki_certificate - a private key in ``certificate_file`` is no longer copied
        into the world-readable ``cert.pem``. If you use such a combined file, and
        untrusted users can log in to the host, replace the key.
      - pki_info, pki_authority, interconnect_database_info - if a CA's ``cert.pem``
        also contains its private key, the modules return only the certificates. The
        key used to appear in verbose output and AWX job events. If you kept such
        output, replace the CA.
    fragments:
    - deletions.yml
    - load-balancers.yml
    - repairs.yml
    - summary.yml
    - testinfra-and-stability.yml
    modules:
    - description: Drain an instance, or return it to its load balancers
      name: network_backend
      namespace: ''
    release_date: '2027-01-03'
  1.0.0:
    changes:
      bugfixes:
      - Molecule scenario - with the new ``tests/conftest.py``, an ``ansible_connection``
        in the ``host_vars`` or ``group_vars`` of pytest's working directory no longer
        leads tests to the controller or a real host. A host name that the lab lacks
        is no longer tried with SSH.
      - The ``return_to_service`` playbook and the ``host_firewall`` role warn instead
        of failing if ``ovn_network_load_balancers`` or ``ovn_network_forwards`` is
        a template that they cannot evaluate.
      - With RBAC and OVN 24.03 or later, moving a health-checked instance could block
        all southbound writes of its new host. ``site``, ``instances``, the ``instance_nic``
        role and a ``networks`` task now repair this. The task needs ``sb_connection``,
        or a central host's default connections. Before the repair, ``status`` reports
        it, and a dry run or ``ovn_plan_verify`` counts it as a change.
      - network_backend - no longer fail because an evacuated host is down. If that
        host is not evacuated, a drain fails before it changes anything. An error
        after the change states whether the instance is drained.
      - network_backend - the refusal to drain the last backend names the drained
        ones, and the timeout of ``state=active`` names ``wait_online``.
      - status playbook - no longer warn about the brief RBAC rejections at the first
        start of a health-checked instance.
      known_issues:
      - Connections that use NAT can break when a network's gateway moves to another
        host, also in planned maintenance. The same can happen when a network gets
        its second gateway, or the second one returns to service.
      - If ``ovn_undo_since`` rolls back both the deletion and the recreation of a
        network, the network keeps its later gateways too. Undo the changes one at
        a time instead.
      - In the Molecule scenario, testinfra's ``host.ansible()`` needs the option
        ``ansible --tree``, which ansible-core 2.23 is due to remove.
      - Restoring a backup that was taken during a fail-safe upgrade leaves the aging
        of MAC bindings off, and ``status`` does not report it. The guide to upgrades
        has the command that turns it on.
      minor_changes:
      - Molecule scenario - testinfra's commands no longer start Ansible, so they
        are faster and do not need ``ansible --tree``, which ansible-core 2.23 removes.
        Jinja expressions in them are no longer evaluated. To update a copy, replace
        ``tests/conftest.py`` and run ``molecule converge``. Copies from 0.7.0 work
        as before, but need ansible-core before 2.23.
      - The manual's play for rolling updates continues after a minute if keep-alive
        connections remain, tests the application with an HTTP request, and supports
        ``--check``.
      - awx playbook - the description of the job template ``OVN restore`` names the
        playbook ``return_to_service``.
      - chassis - the module, the role, ``site`` and ``validate`` warn if a chassis
        has no Geneve tunnels, because ACLs do not hold between hosts over VXLAN.
        If you use ACLs, add ``geneve`` to ``ovn_encap_type``. The warning does not
        fail ``ovn_validate_strict``.
      - metrics role - add the gauge ``ovn_load_balancer_backend_drained`` and the
        alert ``OVNBackendDrained``, which fires after an hour. ``OVNLoadBalancerDown``
        also fires if all backends are drained. To get both, copy ``ovn.rules.yml``
        to Prometheus again.
      release_summary: This is the first stable release of overlay.ovn. The collection
        deploys OVN (Open Virtual Network) on Linux hosts, and connects containers
        and virtual machines to virtual networks that you define in your inventory,
        with DHCP, DNS, NAT, firewall rules, floating IPs and load balancers. You
        can preview each network change, apply it in one transaction and roll it back.
        Playbooks handle TLS, database clusters, gateway failover, backups, upgrades
        and monitoring. The collection is tested on Debian 12 and 13. Nothing public
        will be removed from it, not even in a major release. Inventories and playbooks
        of 0.7.0 need no changes.
    fragments:
    - moved-pool-members.yml
    - rolling-updates.yml
    - summary.yml
    - testinfra-plugin.yml
    - vxlan.yml
    release_date: '2027-01-04'
  1.1.0:
    changes:
      bugfixes:
      - central role, database modules - a first deployment no longer fails with ``"NB_Global"
        table to contain 2 rows`` if ovn-northd initializes the database during a
        task.
      - central role, nb_connection, sb_connection - do not wait three seconds for
        the status of each listener of a RAFT cluster, which never reports one.
      - central_remove playbook - remove a dead host that is still in the inventory
        with ansible-core 2.22.
      - chassis_membership, networks - a joining gateway no longer makes the active
        one release its routers. A task that waits starts BFD before the join. The
        option ``start_bfd`` and the variable ``ovn_gateway_handover`` turn this off.
      - decommission playbook - if a central host had failed or was unreachable, and
        the gateways were not moved, the playbook could still remove the uplinks and
        stop ovn-controller on the hosts, even on an active gateway. It now leaves
        them unchanged.
      - diagnostics role - the entry point ``drift`` explains that it needs the earlier
        plays of the ``drift`` playbook.
      - instance_nic role, networks - repair a chassis that RBAC blocks because the
        first health check of a new pool member ended before its port was up. The
        ports of that host stayed down.
      - ipsec role, upgrade playbook - with ansible-core 2.16, disabling IPsec and
        an ``import_tasks`` in ``ovn_upgrade_tasks`` no longer fail with ``'inventory_hostname'``.
      - network role - without the ``uplink`` role in the same playbook, the entry
        point ``return_to_service`` silently removed the host from the networks in
        ``ovn_networks``. It now returns the host, and warns about each network whose
        uplink the host has lost.
      - playbooks - if a host was unreachable, a playbook could continue to make changes
        after a failure. ``upgrade`` could patch and reboot the next host, even a
        second RAFT member. A refused ``teardown`` could delete the databases, and
        a refused ``rotate`` could replace keys. ``site`` could configure chassis
        and networks after the databases had failed, and ``central_restore`` and ``central_recover``
        could issue certificates. A play or batch now starts only if a host finished
        the previous one, and the error says how to continue.
      - site and rotate playbooks, central role - no further database server restarts
        if a RAFT member goes down during a rolling restart.
      - status playbook - on the userspace datapath, no longer report ``packet-size``
        or ``ping-failed`` because a test of packet sizes used the ICMP ID of another
        instance.
      - teardown playbook - do not delete the databases if no chassis can be reached,
        because the check for foreign NICs cannot run. If all chassis are permanently
        lost, add ``-e ovn_networks_force=true``.
      - undo playbook - finish the rollback, including published ports and BGP, while
        a chassis is down.
      known_issues:
      - Before OVN 26.03, a trunk NIC cannot reach a MAC address that it uses in another
        VLAN. Use VRRP and CARP IDs that are unique on the trunk.
      - Connections that use NAT can still break when a gateway crashes, and in some
        planned moves, such as on a managed bridge or the userspace datapath. The
        guide to maintenance lists the cases.
      - If ``ovn_undo_since`` rolls back both the deletion and the recreation of a
        network, the network keeps its later gateways too. Undo the changes one at
        a time instead.
      - Restoring a backup that was taken during a fail-safe upgrade leaves the aging
        of MAC bindings off, and ``status`` does not report it. The guide to upgrades
        has the command that turns it on.
      - Testinfra's ``host.ansible()`` in the Molecule scenario needs the option ``ansible
        --tree``, which ansible-core 2.23 is due to remove.
      - The ``status`` playbook does not report a host certificate from an untrusted
        CA while the daemon's earlier connection is still open. The daemon fails at
        its next connection.
      - With OVN 24.03.6, 24.03.7, 24.09.3, 25.03.0 to 25.03.2 (Debian 13) and 25.09.0
        to 25.09.2, a standby gateway can attract and drop the inbound traffic of
        a quiet network, sometimes for over 30 seconds. With ``shared_switch``, so
        can another network's gateway. ``site`` now warns about this, but ``status``
        does not report it. The guide to uplinks has a workaround.
      - With RBAC and OVN 24.03 to 25.09, the first start of a pool member can, rarely,
        block its host's writes to the southbound database. The ``instance_nic`` role
        repairs this for the NICs that it attaches. Otherwise, ``status`` reports
        ``rbac-rejected``, and ``site`` repairs it.
      minor_changes:
      - chassis_membership_info - return ``temporary_groups`` while a gateway change
        is running, or after it was interrupted.
      - demo - ``make demo`` writes an inventory to edit, keeps the edits when it
        runs again, and prints the commands that preview, apply and undo a change.
      - documentation - with netplan and NetworkManager, a scheduled reboot undoes
        a mistake in the bridge for a host's only interface. New recipes cover the
        routed addresses of a rented server, and any hypervisor that uses Linux bridges.
      - evacuate, return_to_service, upgrade, decommission and site playbooks - established
        TCP connections and UDP streams survive a planned gateway move on the kernel
        datapath, except on a managed bridge. The playbooks copy the NAT state between
        the two gateways, even outside ``--limit``. A failure only causes a warning.
        To turn this off, set ``ovn_gateway_handover`` to ``false``.
      - explain playbook, reachability - show the addresses and ports to which a forward
        or load balancer sends a connection (``forwarded_to``).
      - network - an uplink can have several provider networks. Before you return
        to 1.0.0, keep only one per uplink, and remove its promiscuous and migrating
        NICs.
      - network_nic - the only NIC of a provider network can have ``security_promiscuous``.
        It can then use any MAC address and the uplink's ``vlan_tagged`` except VLAN
        1, for example for a firewall, VRRP or nested guests. Its ACLs apply to all
        of that traffic.
      - network_nic, instance_nic role - the only NIC of a provider network can migrate
        with ``migrate_to`` or a list of hosts.
      - networks - an error that an unlisted resource causes says how to delete that
        resource.
      - upgrade playbook - the maintenance guide shows how to drain a host's load
        balancer backends around its reboot.
      - upgrade playbook - with ``ovn_upgrade_tasks_always``, the tasks in ``ovn_upgrade_tasks``
        also run if OVN needs no upgrade.
      - uplink, networks - errors about ``vlan_tagged`` say how to get a trunk. New
        warnings name the VLANs that no NIC gets, that no other port of the bridge
        carries, that differ on the host of a promiscuous NIC, or that YAML reads
        in base 60, such as ``10:20``. An inventory that passed a strict validation
        still does.
      release_summary: Established connections now survive planned gateway moves on
        the kernel datapath. A NIC on a physical network can be a firewall's trunk,
        or migrate with its virtual machine. Update before your next maintenance,
        because in 1.0.0 and earlier, an unreachable host could let ``upgrade``, ``teardown``,
        ``rotate``, ``decommission``, ``site``, ``central_restore`` and ``central_recover``
        continue to make changes after a failure. Inventories and playbooks of 1.0.0
        need no changes.
    fragments:
    - decommission-failed-move.yml
    - first-hour.yml
    - first-start.yml
    - gateway-handover.yml
    - handover-idle-connections.yml
    - known-issues.yml
    - lan-exclusive-nics.yml
    - lost-hosts.yml
    - ping-ids.yml
    - pool-member-start.yml
    - release-summary.yml
    - standby-arp.yml
    - trunks-and-leftovers.yml
    release_date: '2027-01-05'
  2.0.0:
    changes:
      breaking_changes:
      - 'Before the update, **look for routes to OVN''s private subnets** on upstream
        routers, VPN servers and hosts, including the host of ``lxdbr0``, and for
        ``nat`` tasks that translate a peer''s subnet. The collection cannot see who
        uses them. Machines on an uplink can no longer route to a NAT subnet, a NIC''s
        translated routes or a peer. To keep that, set ``allow_direct_routing: true``
        on the network.'
      - 'Before the update, **review your managed bridges.** Their host stops routing
        between its physical interfaces (keep that with ``host_routing: true``), and
        instances lose cloud metadata services (``host_metadata: true``). Renumber
        a VPN that uses the bridge''s subnet. An instance needs ``ipv4_address_external``
        or ``ipv6_address_external`` for a session with the host''s ``bgp_peers``.
        Only ``site`` asks before it loads these rules, and only if a network uses
        the bridge.'
      - Before the update, **review your own playbooks.** A play that also selects
        hosts in service skips evacuated ones, so end an evacuation with ``overlay.ovn.return_to_service``.
        Move ``module_defaults`` for single ``ovs_*`` modules into the items of the
        ``ovn_ovs_*`` lists.
      - 'Before the update, **turn off unwanted services.** ``site`` now installs
        uplink failover from three chassis on (``ovn_uplink_failover: false``), daily
        backups (``ovn_central_backup_schedule: false``), and the zones of hosts in
        ``ovn_dns`` (``ovn_dns_auto_update: false``). Removing the schedule, or ``shared_switch:
        true``, now keeps the deployed value.'
      - 'Check the inventory with ``validate`` and ``site --check``, whose errors
        give the remedy. ``validate`` treats every resource as new, so it also rejects
        some that ``site`` keeps with a warning. Quote values that YAML converts,
        such as ``010`` and ``20:21``. Omit empty addresses and ports of ACL rules.
        Correct misspelt boolean variables and malformed zone records. Set ``ovn_tls:
        false`` to keep plain TCP, ``ipv4_nat`` or ``ipv6_nat`` for your own subnets
        and managed bridges, and ``ipv6_address`` for new external interfaces. ACLs
        need ``geneve`` in ``ovn_encap_type``. A new target cannot be another forward
        or load balancer.'
      - Confirm the update with ``site -e ovn_accept_format=8``, or ``OVN_ACCEPT_FORMAT=8``
        in the environment of module tasks. First, ``site --check`` **lists which
        of the following effects apply to your site.** Until you confirm, other changes
        to the networks ask too, and ``drift`` does not report their rows. Afterwards,
        earlier releases refuse to change the site. Restoring an earlier backup reopens
        the closed paths until you confirm again.
      - 'Effect on ACLs - a NIC with an ACL receives only what its own ingress rules
        allow, even from a sender whose egress rule allows it. Add the ingress rule
        that the list names, with addresses as its source if peers must stay blocked.
        To log blocked packets, set ``security_acls_default_ingress_logged`` on the
        receiver. Give ``allow-stateless`` rules to both ends, or their open connections
        can break. With ``flavor: incus``, narrow a blocking rule for broadcasts instead
        of allowing an exception. Give your low-level rules a priority above 150.'
      - 'Effect on default actions - those of a network also apply to NICs without
        an ACL, so move them to the other NICs to keep these open. A pool with a blocking
        default needs ``allow_published_ports: true`` for Docker''s ``-p``. Allow
        a DHCP server in another subnet explicitly.'
      - 'Effect on gateways - with two chassis, the second gateway of each network
        and of each peering between sites becomes a cold standby. Evacuate a gateway
        before a reboot, or set ``ovn_max_gateways: 2``. Above 50 networks on a gateway,
        an uplink gets the shared switch. With ``shared_switch: false``, the 58th
        network is rejected.'
      - 'Effect on guests - a NIC without an uplink no longer takes the default route
        or DNS server from another (keep that with ``other_nics: none``). ``ipv4_dhcp_routes``
        no longer suppresses the default route (``ipv4_dhcp_gateway: none``). DHCPv4
        announces ``dns_search``, so add ``dns_domain`` to it. Existing networks get
        today''s defaults of ``dns_ipv4_mapped``, ``ipv4_nat_routes`` and ``ipv6_nat_routes``,
        unless you set them. OVN answers reverse lookups for a peer, unless that has
        a reverse zone.'
      - 'Effect on source addresses - a NIC can no longer match an allow rule with
        another''s address. Give an instance that forwards packets ``port_security:
        false``, or list its prefixes in its routes. On Debian 12, NICs with ACLs
        cannot use the UDP source port 53 for requests, so remove settings such as
        BIND''s ``query-source port 53``.'
      - Finally, if you turned off the aging of MAC bindings as a workaround, restore
        it for each such network with ``ovn-nbctl --no-leader-only set Logical_Router
        overlay-NAME-lr options:mac_binding_age_threshold=300``.
      - 'New refusals - runs stop before a change that breaks a met expectation (override
        with ``-e ovn_simulate=warn``), changes a resource of another origin (``-e
        ovn_networks_force=true``), overlaps another controller''s ``upgrade`` (``-e
        ovn_upgrade_take_over=ID``), or shrinks a subnet under running health checks
        (``healthcheck: false`` for that run). A new pool that mixes instances with
        one and several hosts needs ``healthcheck: false``. Roles reject ``ovn_plan_id``
        and ``ovn_plan_verify`` unless ``site`` ran first. Recreating an ACL or a
        listener needs a running ovn-northd.'
      - Stricter checks - an expectation is unmet if a guest lacks a route, and ``strict``
        and ``ovn_validate_strict`` fail on more warnings. Apply the remedy in the
        message. Replace ``tests/conftest.py`` in a Molecule scenario that you copied
        from 0.7.0.
      bugfixes:
      - A host that freezes or loses power during a task now counts as unreachable
        after a minute, instead of blocking the playbook. The collection appends ``-o
        ServerAliveInterval=15`` to your SSH arguments. An interval in those arguments
        takes precedence, but one in ``~/.ssh/config`` does not.
      - ACLs - two rules were rejected in a provider network if one was logged and
        both named ACLs with the same NICs.
      - An unreachable DNS server no longer stops a playbook that only updates its
        records.
      - Forwards and load balancers no longer fail with a false report of concurrent
        changes when a manually edited ``Load_Balancer`` row still claims their listen
        address. A warning names the row.
      - explain playbook, reachability - advise a peering instead of an ACL rule if
        no route connects the two networks.
      - graph playbook, topology_graph - draw a peering between networks in different
        rows, such as one with an uplink and one without.
      - instance_nic role - with ansible-core 2.22, check mode failed with "unknown
        option" if an earlier ``network_acl`` or ``network_address_set`` task would
        have created what a NIC uses.
      - interconnect role - the crash of one of two gateways, even the standby, no
        longer stops the traffic to other sites. Like a network, a peering gets a
        witness, or a cold standby in a site with two chassis, and a new peering ranks
        the only central host last.
      - 'network - ``flavor: incus`` defaults to ``l2proxy: dnat_and_snat``. With
        ``arp_proxy``, standby gateways attracted inbound traffic, and nothing answered
        before OVN 23.06. Set ``l2proxy: arp_proxy`` to keep it.'
      - network role - the only central host is now the last choice among the gateways
        of a new network, because its crash also stops the databases that a failover
        needs. Networks that already have several gateways keep their ranking.
      - network, networks - a new network gets the MTU of the site, which ``site``
        stores with the new option ``underlay``, instead of 1442.
      - network, networks - a router without an IPv6 uplink advertises itself with
        a low preference in every network.
      - network, networks - an automatic subnet avoids the DNS servers and, where
        possible, the routes of the uplink. If no subnet is left, the task reports
        an error for ``ipv4_address`` or ``ipv6_address`` instead of an internal error.
      - network_forward, network_load_balancer - an automatic listen address is no
        longer allocated inside a NAT subnet on the same uplink.
      - network_load_balancer - an instance with several hosts got no traffic on any
        but the first, if it shared a health check with an instance that has one host.
        That combination is now rejected, unless it is deployed already.
      - network_nic, networks - an instance on a further host of its list, or on the
        destination of a migration, now follows a gateway failover before OVN 24.03.5
        too. Each such host gets a witness port, and so loads the network's flows
        before the instance arrives.
      - network_zone, dns_zone - omit an instance whose name is not valid in DNS,
        with a warning. It made the whole zone invalid.
      - networks - enlarging a subnet no longer takes all backends with health checks
        out of service on OVN 24.03.3 to 25.09.2. The checks keep their source address,
        which stays reserved.
      - networks - routers no longer answer large multicast and broadcast packets
        of other machines on the uplink with ICMP errors, which made IPv6 senders
        lower their MTU.
      - networks - with OVN 24.03.6, 24.03.7, 24.09.3, 25.03.0 to 25.03.2 (Debian
        13) and 25.09.0 to 25.09.2, a standby gateway no longer attracts and drops
        inbound traffic, and the warning about that is gone. Filters on the external
        switch drop its ARP requests and neighbor solicitations. If you turned off
        the aging of MAC bindings as a workaround, turn it on again after the update,
        for each such network, with ``ovn-nbctl --no-leader-only set Logical_Router
        overlay-NAME-lr options:mac_binding_age_threshold=300``.
      - networks, network_zone - CPU time no longer grows with the square of the number
        of ACL rules, ACLs, forwards, load balancers or DNS records.
      - nic, nics - an interrupted task no longer leaves behind an interface named
        ``old...`` that later tasks cannot delete.
      - nic, nics, uplink, external_ports - on a busy host with the userspace datapath,
        an interface that a task recreates for an existing port, for example after
        a reboot, no longer stays down.
      - reachability - a reply to a NIC with an ``allow-stateless`` rule was reported
        as lost although OVN passes it within a chassis.
      - return_to_service and upgrade playbooks - wait for the hold time of a gateway
        that booted before its uplink had a carrier. The upgrade could otherwise stop
        at the next gateway.
      - return_to_service playbook - with a limit on gateways, check mode failed with
        the message ``'chassis'`` if a network's only candidate failed the tunnel
        test.
      - site - an expectation that is unmet only because load balancer backends fail
        their health checks, as before their services first start, is reported without
        failing the run. ``status`` still fails. Simulations and ``ignore_down`` of
        ``reachability`` count such backends as healthy, so a change that blocks them
        is rejected.
      - site - if a release of ansible-core does not show whether it parsed all inventory
        files, the playbook prunes nothing and removes no gateway, feature or host
        firewall rule until you set ``any_unparsed_is_failed``. It used to warn and
        then delete them. No supported release is affected.
      - site - resumes the MAC aging that an upgrade had paused, if a backup from
        that period was restored and no upgrade is unfinished.
      - site and instances playbooks, network and instance_nic roles - reject a new
        listen, NAT or router address, routed subnet or external route that takes
        an address of a host and can cut it off. It only caused a warning, as a deployed
        one still does. If the host has the address on an unrelated link, pass ``-e
        ovn_networks_force=true`` once.
      - site playbook - a new gateway whose uplink has no carrier no longer takes
        over working networks. The host fails and is not added, as after a failed
        tunnel test. ``-e ovn_evacuate_force=true`` adds it anyway.
      - status playbook - report a host certificate from an untrusted CA as ``certificate-untrusted``.
      - undo playbook - with ``ovn_undo_since``, a deleted and recreated network loses
        its later gateways if a former one works.
      - upgrade playbook - after a refused gateway move, later runs no longer fail
        if the host has become the only gateway.
      - upgrade playbook - two overlapping runs could take two RAFT members down together.
        A second run now fails while the first has a host in maintenance, and otherwise
        takes over and stops the first.
      - uplink_failover role - do not demote a gateway that is itself the upstream
        router of the uplink.
      - validate playbook - report a list from a template file as checked without
        facts, instead of as not checked.
      known_issues:
      - Before OVN 24.03.7 and 25.03.2, including on Debian 12 and 13, a quiet network
        can lose its inbound traffic after two gateways have briefly lost contact
        with each other, because the active one does not announce the router again.
        The loss ends when an instance sends a packet through the uplink, or when
        the upstream router repeats its ARP request, which can take five minutes.
        Do not set ``garp_max_timeout_sec`` against it, because a gateway that has
        lost the databases then keeps attracting traffic after its evacuation.
      - Before OVN 26.03, a trunk NIC cannot reach a MAC address that it uses in another
        VLAN, because OVN learns the address for all VLANs. Use VRRP and CARP IDs
        that are unique on the trunk.
      - Connections that use NAT can break when a gateway crashes, because OVN does
        not replicate their state. So can a planned move on a managed bridge, whose
        address differs on each host, or on the userspace datapath, which cannot import
        the state.
      - In the Molecule scenario, ``host.ansible()`` needs ansible-core before 2.23,
        because Testinfra uses the deprecated option ``ansible --tree``.
      - On the OVN releases that need the filter for standby gateways, one neighbor
        solicitation can pass it after a host becomes a standby or restarts, and interrupt
        inbound traffic for some seconds. On Debian 13, this concerns only routers
        without an IPv4 address on the uplink.
      - With RBAC and OVN 24.03 to 25.09, a rare race in OVN at the first start of
        a pool member can block its host's writes to the southbound database. The
        ``instance_nic`` role repairs this for its NICs. Otherwise, ``status`` reports
        ``rbac-rejected``, and ``site`` repairs it.
      major_changes:
      - site playbook - uplink failover is on by default in a site with at least three
        chassis and two gateways. Networks leave a gateway whose uplink has no carrier,
        and pools drop the backends of a crashed host. To omit the services, set ``ovn_uplink_failover``
        to ``false``.
      minor_changes:
      - A takeover from LXD or Incus needs the same confirmation as the format update.
        ``ovn_accept_format=later`` runs ``site`` without changing the older networks
        or filtering at their managed bridges.
      - Errors about options that the installed OVN lacks no longer advise an upgrade,
        for which Debian may have no package.
      - Every NIC also resolves as ``INSTANCE.NETWORK.ovn``, in its network and the
        direct peers, so peers learn each other's instance names. Deployed networks
        get the names with the format update, and renaming a network changes them.
        ``dns_mode`` ``none`` turns them off.
      - Scheduled backups are named ``TIMESTAMP-scheduled``, never displace manual
        ones, and take no more disk space than they leave free. The backups of earlier
        releases count as manual ones.
      - The Make targets that test the collection now need Python 3.15 as ``python3``,
        and use ansible-core 2.22. The requirements of controllers, hosts and ``make
        demo`` are unchanged.
      - The default package lists of Debian, Ubuntu and Fedora include ``logrotate``.
      - The modules ``container_driver``, ``container_info``, ``health_info``, ``host_integration``,
        ``interconnect_daemon``, ``interconnect_database_info``, ``ipsec_host``, ``package_facts``,
        ``survey``, ``undo_history`` and ``upgrade_info`` serve only the roles, and
        are now internal. They still work, but any release can change them.
      - The option ``dns_names`` gives further names to a NIC, a pool's fixed address,
        a forward or a load balancer. They follow the address, appear in zones, and
        can be used in expectations and ``explain``. Before replacing a record of
        the ``dns`` module with it, delete that record.
      - The roles also enable ``dns_ipv4_mapped`` for a network with containers if
        a peer has no IPv6, or ``dns_names`` has only an IPv4 listen address, so that
        Alpine images resolve these names.
      - 'acl_log, acl_log_info - ``ovn_acl_log_format: summary`` and the option ``summary``
        show who talked to whom, with one line for each source, destination, protocol,
        destination port, verdict and rule.'
      - explain playbook - read the recent changes with one module run on each central
        host, instead of four.
      - graph and site playbooks - print the path of the diagram.
      - interconnect - add the options ``witnesses``, ``cold_standby`` and ``central_chassis``.
      - metrics - chassis export the bytes and packets of each NIC, and recording
        rules add the network, instance and NIC names. Copy ``ovn.rules.yml`` to the
        Prometheus server again to get these rules.
      - network - add ``allow_direct_routing``, which lets machines on an uplink route
        to the network's private addresses.
      - network, networks - the new option ``chassis_last`` gives gateways the lowest
        priorities.
      - 'networks - ``unmet: fail_if_new`` fails only for an expectation that the
        change breaks. With it, and with ``unmet: warn``, a simulation that cannot
        run causes a warning instead of a failure.'
      - networks - add ``check_host_lists``, which the roles disable while they move
        NICs.
      - networks - add ``protected_addresses``, the host addresses that no new resource
        may take.
      - networks_info, status playbook - name the networks that still have the rules
        of an earlier release.
      - pki_info - return ``issuers``.
      - quiet callback - ``stdout_callback = overlay.ovn.quiet`` prints only changes,
        warnings, failures and reports, the latter as plain text. The demo and the
        recommended ``ansible.cfg`` use it.
      - return_to_service - the tunnel test visits each chassis twice instead of three
        times.
      - site playbook - resources that the inventory created but no longer lists cause
        a warning. To keep them, use ``ovn_prune_ignore``.
      - summary - a host's line names instances, as in ``detach c1 eth0``, and lists
        their interfaces, files and units only with ``--diff``. The ``nics`` module
        returns ``changed_nics``.
      - undo playbook - the preview lists the changed options, and shows the database
        rows only with ``--diff``.
      - upgrade playbook - handlers of ``ovn_upgrade_tasks`` run before the host's
        health check and return, instead of after them.
      - uplink_failover role - watch an uplink on a Linux bridge, or on a VLAN of
        one, through the bridge's physical interfaces, bonds and VLANs.
      release_summary: The default settings are safer in this release. Machines on
        an uplink can no longer route into private subnets, a NIC can no longer match
        an allow rule with another's address, and ``site`` installs daily backups
        and, from three chassis on, uplink failover. Instances can resolve the names
        of their peers. Read the porting guide below before you update, because some
        paths close, some variables and playbooks have new names, and ``site`` changes
        deployed networks only after you confirm with ``-e ovn_accept_format=8``.
      removed_features:
      - Import the collection's playbooks instead of copying them. Their internal
        task files are gone, as are all filters except ``instance_addresses`` and
        ``port_name``. Eleven modules that serve only the roles are now marked ``(internal)``.
      - Rename ``ovn_backup`` to ``ovn_undo_history``, ``ovn_backup_dir`` to ``ovn_undo_dir``,
        ``ovn_backup_keep`` to ``ovn_undo_keep``, ``ovn_rehearse`` to ``ovn_simulate``,
        and ``ovn_restore`` to ``ovn_restore_backup``, also in AWX schedules. An old
        name stops the run.
      - Replace the playbook and entry point ``restore`` with ``return_to_service``,
        the entry points ``judge`` with ``validate`` and ``learn`` with ``warm_neighbours``,
        the entry point ``preflight`` of ``common`` with that role, and the options
        ``restore`` and ``restore_since`` with ``rollback`` and ``rollback_since``.
        With AWX, run the ``awx`` playbook again.
      security_fixes:
      - ACLs - after a DNS query in a broadcast frame, an instance could reach UDP
        port 53 of any address despite its egress rules. Networks with ACLs now drop
        such queries.
      - ACLs - an egress rule or default action that allowed a packet also opened
        its receiver, whatever the receiver's ACLs said.
      - ACLs - default actions were ignored for NICs without an ACL, and an empty
        list in a rule matched everything.
      - ACLs - they did not hold over VXLAN tunnels, so that combination is now rejected.
      - interconnect - a machine on the uplink could send packets to a peer in another
        site by using a source address of the local network, if that network had no
        ACLs. The router now drops all packets from the uplink to another site.
      - managed bridges - instances could read the host's credentials from a cloud
        metadata service, and the host routed between its interfaces.
      - network - machines on an uplink could use an OVN router as their next hop
        to private subnets.
      - network_acl - UDP from source port 53 no longer bypasses ACLs on OVN releases
        with CVE-2025-0650, so the warning about it is gone. The ``upgrade`` playbook
        deletes the additional rows once OVN has the fix.
      - network_acl - a NIC whose ACLs allowed nothing could exchange datagrams with
        UDP ports 67 and 547 of any machine.
      - network_acl - without ``port_security``, an instance could match an ``allow``
        rule by forging the address of another NIC.
      - network_acl - without ``port_security``, an instance could skip the ACLs of
        its network by using the MAC address of OVN's health checks.
      - site - a second inventory overwrote ACLs, address sets and networks of the
        same name.
    fragments:
    - central-gateway.yml
    - check-mode.yml
    - default-uplink-failover.yml
    - diagnostics-advice.yml
    - direct-routing.yml
    - dns-names.yml
    - forged-sources.yml
    - format-update.yml
    - guesses.yml
    - guest-routes.yml
    - host-conflicts.yml
    - interconnect-failover.yml
    - internal-modules.yml
    - interrupted-nic.yml
    - isolation.yml
    - known-issues.yml
    - layout.yml
    - linear-growth.yml
    - new-gateway-carrier.yml
    - ovn-release-bugs.yml
    - patching.yml
    - pool-health.yml
    - porting.yml
    - quiet.yml
    - release-summary.yml
    - smaller-defaults.yml
    - stateless-replies.yml
    - stray-listener.yml
    - test-python.yml
    - traffic.yml
    - typed-values.yml
    plugins:
      callback:
      - description: Print only changes, warnings, failures and reports
        name: quiet
        namespace: null
    release_date: '2027-01-08'
