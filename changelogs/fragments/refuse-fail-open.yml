# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    northbound modules - a task that creates an ACL, port group, forward or load balancer now fails before any change if ovn-northd has not
    processed an earlier deletion within ``wait_timeout``. It used to continue after ten seconds, which could leave a recreated ACL
    unenforced. Start ovn-northd, or raise ``wait_timeout`` (``ovn_wait_timeout`` in playbooks), and repeat the task. A teardown or a
    rollback continues with a warning.
  - >-
    roles - in your own playbook, a role now fails before any change if ``ovn_plan_id`` is defined or ``ovn_plan_verify`` is true, unless
    ``site`` ran earlier in that playbook. The roles used to apply changes that nobody had approved. Import ``overlay.ovn.site`` before the
    play, or stop passing the variable. In an AWX workflow, every job after a check job with ``ovn_plan_publish_id`` receives the ID.
  - >-
    site, validate, central - if ``ovn_tls`` is not set, databases that the collection manages are no longer deployed or kept without TLS,
    because anyone who reaches them controls the networks. This affects sites that still use plain TCP, and new sites with a ``tcp:``
    endpoint in ``ovn_northbound_connection`` or ``ovn_southbound_connection``. Set ``ovn_tls: true`` and run ``site`` for all hosts, or set
    ``ovn_tls: false`` to keep TCP. The other playbooks work without the variable.
  - >-
    network_acl, networks, network role - an enabled rule is rejected if its ``source``, ``destination``, ``source_port`` or
    ``destination_port`` is an empty list, has no value, or is a template that evaluates to nothing. Such a rule used to match everything.
    Run ``validate``. To match everything, omit the option (``default(omit)`` in a template). For addresses that may be empty, use an
    address set. The literal ``""`` still means "any". Stored ACLs stay in force, and ``undo`` can restore them.
  - >-
    site, instances, teardown, networks - a run with one origin (``ovn_origin`` or ``origin``) fails before any change if it would change or
    delete a resource of another named origin, and an identical resource keeps its origin. A second inventory used to overwrite resources of
    the same name. Rename your resource. To take it over, also after changing ``ovn_origin`` or with ``origin: task``, pass
    ``-e ovn_networks_force=true`` or ``force: true`` once. Tasks without an origin and ``undo`` are not affected.
  - >-
    site, validate, chassis role, network modules - ACLs do not hold over VXLAN, so they are rejected if one of several chassis has
    ``vxlan`` without ``geneve``. Add ``geneve`` to ``ovn_encap_type``, and run ``site``. The modules reject the first ACL of a network or
    NIC if they can read the southbound database. Deployments without ACLs are not affected.
