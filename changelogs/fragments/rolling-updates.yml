# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - metrics role - add the gauge ``ovn_load_balancer_backend_drained`` and the alert ``OVNBackendDrained``, which fires after an hour.
    ``OVNLoadBalancerDown`` also fires if all backends are drained. To get both, copy ``ovn.rules.yml`` to Prometheus again.
  - The manual's play for rolling updates continues after a minute if keep-alive connections remain, tests the application with an HTTP
    request, and supports ``--check``.
bugfixes:
  - network_backend - no longer fail because an evacuated host is down. If that host is not evacuated, a drain fails before it changes
    anything. An error after the change states whether the instance is drained.
  - network_backend - the refusal to drain the last backend names the drained ones, and the timeout of ``state=active`` names
    ``wait_online``.
  - The ``return_to_service`` playbook and the ``host_firewall`` role warn instead of failing if ``ovn_network_load_balancers`` or
    ``ovn_network_forwards`` is a template that they cannot evaluate.
