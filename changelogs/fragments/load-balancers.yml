# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network_backend - the new module drains an instance for a rolling update. Load balancers with health checks send it no new connections,
    and keep its open ones. ``networks_info`` and ``status`` show the drain, and ``ovn_load_balancer_backend_up`` omits the backend.
  - network_load_balancer - the option ``host`` publishes a load balancer on a host's own address, also beside a forward. Release 0.6.0
    rejects changes while a load balancer has a ``host`` or a drained backend. The guide to updating says how to return to it.
  - network_load_balancer - the option ``session_affinity`` sends all connections of a client to one backend.
  - network_load_balancer - the ``instances`` of a pool can be plain names.
  - network_forward, network_load_balancer - warn about a target that is the address of another forward or load balancer, because OVN drops
    its traffic.
bugfixes:
  - network_load_balancer - a pool no longer sends connections to a member that was stopped when its health check was created. ``site``, the
    modules and the uplink failover services take it out of service if another backend remains, and report that as a change. It returns when
    its health check succeeds. The modules need a southbound endpoint without an RBAC role for this, and return ``dropped_backends``. To
    turn it off in ``networks``, set ``drop_backends=false``.
  - uplink_failover role - take the backends of a host that does not boot after a power cut out of service.
  - status playbook, metrics role - a running backend whose first probes have no result yet causes only a warning, and its metric
    ``ovn_load_balancer_backend_up`` is 1.
  - load_balancer - document that ``affinity_timeout`` defeats health checks.
