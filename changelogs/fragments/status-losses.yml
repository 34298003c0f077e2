---
minor_changes:
  - networks_info - return ``listen_addresses``, with the effective address, TCP ports and target instances of each forward and load
    balancer. The manual uses it to watch services from outside with Prometheus's blackbox exporter.
  - status playbook - ``host-unreachable`` names the instances and published ports of a dead host, and the forwards and load balancers that
    use them.
  - status playbook - ``uplink-down`` and ``uplink-gateway`` name the affected networks, and offer ``evacuate`` if another gateway can
    take over.
  - status playbook - ``uplink-gateway`` warns if the router of an uplink with only provider networks answers no host.
  - evacuate playbook - warn that the host's published ports are unreachable during the evacuation.
bugfixes:
  - status playbook - a report with errors no longer says that no single crash takes a network offline.
  - status playbook - the figure ``inbound connections`` is now called ``inbound flows inside OVN``, because it does not test the services.
  - The summary of playbooks that never compare the networks, such as ``evacuate``, says why they were not checked.
