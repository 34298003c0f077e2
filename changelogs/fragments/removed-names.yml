# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
removed_features:
  - >-
    restore playbook - run ``return_to_service`` instead. With AWX, run the ``awx`` playbook again. The job template keeps its name
    ``OVN restore``, and its schedules and permissions.
  - networks, topology - the options ``restore`` and ``restore_since`` were removed. Write ``rollback`` and ``rollback_since`` instead.
  - >-
    roles - use the entry points ``validate`` and ``return_to_service`` of ``network`` instead of ``judge`` and ``restore``,
    ``warm_neighbours`` of ``uplink`` instead of ``learn``, and the role ``preflight`` instead of the entry point ``preflight`` of
    ``common``.
  - >-
    roles - the internal task files ``certificates``, ``chosen``, ``drift``, ``explain``, ``graph``, ``look``, ``pings``, ``report_status``,
    ``status`` and ``support`` of ``common``, and ``certificates`` of ``diagnostics``, were removed. If you copied a playbook of the
    collection, import it instead.
  - >-
    filters - all filters except ``instance_addresses`` and ``port_name`` were internal, and were removed or made private. If you copied a
    playbook of the collection, import it instead.
  - >-
    variables - rename ``ovn_backup`` to ``ovn_undo_history``, ``ovn_backup_dir`` to ``ovn_undo_dir``, ``ovn_backup_keep`` to
    ``ovn_undo_keep``, ``ovn_rehearse`` to ``ovn_simulate``, and ``ovn_restore`` to ``ovn_restore_backup``. An old name stops the run.
    ``evacuate``, ``undo``, ``central_recover``, ``central_remove`` and ``central_restore`` only warn, unless they need the value and the
    new name is not set. With AWX, run the ``awx`` playbook again, and correct any schedule that stores ``ovn_restore``.
breaking_changes:
  - >-
    Molecule scenario - a copy from 0.7.0 is no longer tested. Replace its ``tests/conftest.py`` and run ``molecule converge``. The old file
    needs ansible-core before 2.23, and ``host_vars`` or ``group_vars`` in pytest's working directory can lead its tests to real hosts.
  - >-
    validate - ``ovn_validate_strict`` also fails on the warnings about ``vlan_tagged``. Correct the
    inventory, or add a phrase of the warning to ``ovn_validate_accepted_warnings``.
  - >-
    acl, port_group, logical_switch, logical_switch_port, topology - ``strict`` also fails for a new or changed ACL of a port group that
    selects no ports, and for a ``localnet`` or ``l2gateway`` port that has no addresses or keeps its tag with ``tag_request: 0``. Apply the
    remedy in the message, or omit ``strict`` in that task.
  - >-
    modules - ``container_driver``, ``container_info``, ``health_info``, ``host_integration``, ``interconnect_daemon``,
    ``interconnect_database_info``, ``ipsec_host``, ``package_facts``, ``survey``, ``undo_history`` and ``upgrade_info`` serve only the
    roles, and are now internal. They still work, but any release can change them. Use the roles and playbooks instead.
