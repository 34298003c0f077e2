---
minor_changes:
  - >-
    pki role - new host certificates last as long as their CA, and so do those of the interconnection databases. The new variable
    ``ovn_pki_certificate_days`` sets a shorter time. Run ``rotate`` once to replace the two-year certificates of earlier releases.
  - >-
    pki role - a certificate is renewed in its last year, or in the last third of a period shorter than three years, unless its CA expires
    first. For the certificates of earlier releases, that is 243 days before they expire. The deadlines of ``status``, ``ovn_plan_verify``
    and the Prometheus alert are unchanged.
  - pki_authority - add the options ``until_ca_expires`` and ``max_days``.
  - pki_certificate - add the options ``renew_early`` and ``ca_expires``.
  - pki_info, site and status playbooks - warn from one year before a CA expires.
  - pki_info - return ``expires`` and ``can_sign`` for each CA.
  - interconnect_database - add the option ``certificate_days``. ``interconnect_database_info`` returns ``renewal_due``.
  - cluster_info - return ``northd_schema_version``.
  - northbound modules - warn that enabling health checks interrupts a working load balancer on OVN 26.09.
  - The manual describes the upgrade from Debian 12 to 13, and how to keep a site running for years.
bugfixes:
  - >-
    pki_certificate - replace a certificate whose CA has expired. A restarted cluster with expired CAs could not be recovered, and
    ``status`` now prints the steps.
  - >-
    site playbook - advise moving a database file away only if the other members have a quorum. After a move to another subnet, following
    that advice on every member left no data. The error now names ``central_recover``.
  - >-
    site playbook - after a package upgrade without the ``upgrade`` playbook, report the schema mismatch instead of waiting for an
    ovn-northd that cannot write to the databases.
  - site playbook - the error for a renamed host names ``ovn_system_id`` and the value to set.
  - northbound modules - on the newest OVN releases, setting ``mcast_flood`` on an existing port no longer leaves a stale flow.
  - import_lxd playbook - block the takeover of an Incus network that shares the router of its ``parent``.
  - filters and lookups - no longer use the exception aliases that ansible-core 2.23 deprecates.
