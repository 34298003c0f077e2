# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Extra variables that add a health-checked pool with one backend on each host.
ovn_instances:
  - {name: c1, host: host1, nics: [{name: eth0, network: net1, netns: c1}]}
  - {name: web1, host: host1, nics: [{network: net1, netns: web1, configure_netns: true, ipv4_address: 10.10.1.11}]}
  - {name: web2, host: host2, nics: [{network: net1, netns: web2, configure_netns: true, ipv4_address: 10.10.1.12}]}
  - {name: web3, host: host3, nics: [{network: net1, netns: web3, configure_netns: true, ipv4_address: 10.10.1.13}]}

ovn_network_load_balancers:
  - network: net1
    listen_address: 198.18.1.100
    pools:
      - {name: web, target_port: 8080, instances: [{name: web1}, {name: web2}, {name: web3}]}
    ports:
      - {protocol: tcp, listen_port: "80", target_pool: web}
