# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    ACLs - a NIC with an ACL receives only what its own ingress rules or default action allow. An egress rule or default egress action
    that allows a packet no longer opens the receiver, whether directly, through a forward or in a peer network. That includes an
    instance that connects to itself through a forward or load balancer. To keep such a connection, add an ingress rule to an ACL of the
    receiver. The format update lists the senders, the receivers and the rule to add.
  - >-
    ACLs - ``security_acls_default_ingress_action`` and ``security_acls_default_egress_action`` also apply to NICs without an ACL, where
    ``drop`` and ``reject`` used to be ignored. To keep such NICs open, move the options from the network to the NICs that have ACLs. The
    format update lists the affected NICs, and ``import_lxd`` moves the options itself.
  - >-
    container pools - Docker containers with ``-p`` or ``ports`` no longer start in a pool that has a default action ``drop`` or ``reject``,
    its own or its network's, even if it has no ACL. Set ``allow_published_ports: true`` on the pool, or use a forward.
  - >-
    ACLs - if the default actions of both NICs block a direct packet, that of the receiver now decides and logs it. To keep logging such
    packets, set ``security_acls_default_ingress_logged`` on the receiver.
  - >-
    ACLs - an egress rule that allows has priority 130 instead of 300, and a default ingress action that blocks has 150 instead of 100. Give
    your low-level rules in such a network a priority above 150 to override a default action. The format update lists the affected rules.
  - >-
    ACLs - with ``flavor: incus`` and the default egress action ``allow``, an egress rule that allows is no longer an exception to a
    blocking rule for broadcasts and multicasts. Narrow the blocking rule instead. The format update lists these rules.
  - >-
    ACLs - an ``allow-stateless`` rule disables connection tracking only at the port of its own NIC. The other end now admits the replies
    to its connections without a rule, and drops TCP of which it sees only one direction, unless it has a stateless rule too.
