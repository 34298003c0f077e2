# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    backup_timer - the repetitions of a failed run no longer delete older backups. If the unit failed after its backup, they reuse that
    backup until the next one is due.
  - >-
    services - a command in a drop-in works again for the backup, metrics, uplink failover and Docker driver services. ``site`` removes
    the sandbox of such a unit and warns, unless the command has systemd's prefix ``+``.
  - >-
    status playbook - restrictions that can be intended are warnings again, unless ``ovn_status_outside``, ``ovn_status_gateway_answers``
    or an expectation declares that the traffic must work. They are a single instance without outside access, a route in a guest, a
    hand-made rule that admits only known clients, a managed bridge that resolves no outside names, and a gateway host without a default
    route or with a silent router.
  - roles - a play for only evacuated hosts configures them with every role, and not only after the ``chassis`` role.
  - >-
    instance_nic role - accept a shared ``ovn_instances`` that is built with a template or ``set_fact`` and has an option that depends on
    the host. As with an inline list, the role uses the first host's value and warns.
  - modules - find the libraries of ``ovn_pypi_libraries`` under Mitogen, and libraries that an earlier task of the same run has installed.
  - >-
    roles - wait for up to ten minutes while another process holds a lock of the package manager, also with ansible-core 2.16.
  - >-
    modules - an ACL, port group, forward or load balancer that is deleted and created again takes effect, also with ``wait: none``. The
    deleting task waits for ovn-northd for up to ten seconds, and then only warns.
  - >-
    underlay_firewall role - a temporary failure to install nftables no longer leaves a managed bridge without the firewall while ``site``
    succeeds.
