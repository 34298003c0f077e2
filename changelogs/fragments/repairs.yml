# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    pki_info, pki_authority, interconnect_database_info - if a CA's ``cert.pem`` also contains its private key, the modules return only the
    certificates. The key used to appear in verbose output and AWX job events. If you kept such output, replace the CA.
  - >-
    pki_certificate - a private key in ``certificate_file`` is no longer copied into the world-readable ``cert.pem``. If you use such a
    combined file, and untrusted users can log in to the host, replace the key.
  - >-
    interconnect role - a private key in ``ovn_interconnect_trusted_sites`` or ``ovn_interconnect_ca_cert`` is no longer passed on. One in
    the first variable was stored in a world-readable file on the database hosts, and shown in the diff. If you supplied one, replace that CA.
minor_changes:
  - >-
    site and return_to_service playbooks - warn before a network gets its second gateway, because established connections that use NAT can
    break while BFD starts.
  - >-
    pki_certificate - add the option ``clocks``. The module requests a certificate again if it is not valid yet, and warns instead of
    replacing a working certificate with such a one. pki_info returns ``time``, and the start date of each CA.
  - nic, nics - if NICs do not come up because the ``openvswitch`` kernel module is missing, the error says so.
  - network_forward, network_load_balancer - the error for a listen address inside an uplink's range advises narrowing that range.
bugfixes:
  - >-
    upgrade playbook - during a fail-safe upgrade or a rollback, the learned MAC address of the upstream router no longer expires. A host
    could lose external traffic from the restart of its ovn-controller until that of the gateway.
  - >-
    published_ports - a UDP stream, such as a WireGuard tunnel, no longer stays cut off if it keeps sending while the host boots. The
    manual names two exceptions. Hosts that publish a UDP port get the unit ``early-overlay-ovn-bridge-published.service``.
    Until ``site`` has installed it, dry runs and ``ovn_plan_verify`` report it as a change, but ``status`` and ``drift`` do not.
  - >-
    status playbook - a RAFT member that a network fault separates from its leader is no longer listed as a second problem. Its finding
    names that fault in ``caused_by``.
  - >-
    roles - a play for only evacuated hosts again skips a host that is down. The ``instance_nic`` role also skips an evacuated host if it
    would have to wait for its stopped ovn-controller, instead of failing.
  - >-
    pki role - a fast clock on the CA host no longer disconnects the site. Hosts keep their working certificates, ``rotate`` fails before
    any change, and ``site`` replaces certificates that are not valid yet. It also replaces such generated CAs if it reaches three central
    hosts, and otherwise warns.
  - >-
    roles - start a service that has reached systemd's start limit. The first run of ``dns_zone`` could fail on a fast host where another
    DNS server, such as systemd-resolved or the one of a managed bridge, uses port 53.
  - roles, upgrade playbook - waiting for apt no longer forbids the service restarts of the updater that holds the lock.
  - roles - also wait for the package lock on hosts that set ``LANGUAGE``, and when installing the interconnection databases.
  - central role, chassis - understand the version strings of RPM builds, such as ``26.03.4-57.el9fdp``.
  - >-
    reachability module - a broadcast or multicast path that an ACL blocks is no longer reported as undecided because of a rule for ``@external``.
    This could fail an expectation with ``reachable: false`` between instances on different hosts.
  - networks - choosing hundreds of automatic listen addresses is much faster.
  - uplink_failover role - on a large or busy site, a crash no longer disconnects both the active ovn-northd and its standby.
  - validate playbook - reject an invalid ``ovn_pki_certificate_days``, as ``site`` does.
  - Molecule scenario - the upstream router now reaches ports that a host publishes on another address than its ``ansible_host``.
