# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A web server and its database with NICs that are matched by name.
ovn_container_pools: []
ovn_instances:
  - {name: c1, host: host1, nics: [{network: net1, netns: c1, configure_netns: true}]}
  - {name: web, host: host1, nics: [{network: net1, type: docker, security_acls: [web]}]}
  - {name: db, host: host2, nics: [{network: net1, type: podman, security_acls: [db]}]}
ovn_network_acls:
  - name: web
    ingress: [{action: allow, protocol: tcp, destination_port: "80"}]
    egress:
      - {action: allow, destination: "@external"}
      - {action: allow, protocol: tcp, destination_port: "80,6379", destination: [web, db]}
  - name: db                      # only web can connect to the database
    ingress: [{action: allow, protocol: tcp, destination_port: "6379", source: web}]
ovn_network_forwards:             # publish port 80 on the address of host1
  - {network: net1, host: host1, listen_address: 198.18.0.11,
     ports: [{protocol: tcp, listen_port: "80", target_instance: web}]}
