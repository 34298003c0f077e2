# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A RAFT cluster. scale_members is what its members report. Do not edit the section of a published release.
0.3.0:
  all:
    children:
      ovn_central:
        hosts:
          db1: {ovn_central_address: 198.18.0.1}
          db2: {ovn_central_address: 198.18.0.2}
          db3: {ovn_central_address: 198.18.0.3}
      ovn_chassis:
        hosts:
          h0: {ansible_host: 198.18.0.10}
          h1: {ansible_host: 198.18.0.11, maintenance: true}
    vars:
      maintenance: false
      scale_members:
        db1:
          databases:
            - <<: &member {model: clustered, has_rows: true, running: true, cluster_id: c1, term: 1, status: cluster member, leader: db1,
                           remotes: []}
              name: OVN_Northbound
              server_id: db1
              role: leader
              address: ssl:198.18.0.1:6643
              connections: [{target: "pssl:6641", role: "", inactivity_probe: 60000, owner: overlay.ovn.central}]
              servers:
                - {id: db1, address: "ssl:198.18.0.1:6643", connected: true, self: true}
                - {id: db2, address: "ssl:198.18.0.2:6643", connected: true, self: false}
                - {id: db3, address: "ssl:198.18.0.3:6643", connected: true, self: false}
            - <<: *member
              name: OVN_Southbound
              server_id: db1
              role: leader
              address: ssl:198.18.0.1:6644
              connections: [{target: "pssl:6642", role: ovn-controller, inactivity_probe: 60000, owner: overlay.ovn.central}]
              servers:
                - {id: db1, address: "ssl:198.18.0.1:6644", connected: true, self: true}
                - {id: db2, address: "ssl:198.18.0.2:6644", connected: true, self: false}
                - {id: db3, address: "ssl:198.18.0.3:6644", connected: true, self: false}
        db2:
          databases:
            - <<: *member
              name: OVN_Northbound
              server_id: db2
              role: follower
              address: ssl:198.18.0.2:6643
              connections: [{target: "pssl:6641", role: "", inactivity_probe: 60000, owner: overlay.ovn.central}]
              servers:
                - {id: db1, address: "ssl:198.18.0.1:6643", connected: true, self: false}
                - {id: db2, address: "ssl:198.18.0.2:6643", connected: true, self: true}
                - {id: db3, address: "ssl:198.18.0.3:6643", connected: true, self: false}
            - <<: *member
              name: OVN_Southbound
              server_id: db2
              role: follower
              address: ssl:198.18.0.2:6644
              connections: [{target: "pssl:6642", role: ovn-controller, inactivity_probe: 60000, owner: overlay.ovn.central}]
              servers:
                - {id: db1, address: "ssl:198.18.0.1:6644", connected: true, self: false}
                - {id: db2, address: "ssl:198.18.0.2:6644", connected: true, self: true}
                - {id: db3, address: "ssl:198.18.0.3:6644", connected: true, self: false}
        db3:
          databases:
            - <<: *member
              name: OVN_Northbound
              server_id: db3
              role: follower
              address: ssl:198.18.0.3:6643
              connections: [{target: "pssl:6641", role: "", inactivity_probe: 60000, owner: overlay.ovn.central}]
              servers:
                - {id: db1, address: "ssl:198.18.0.1:6643", connected: true, self: false}
                - {id: db2, address: "ssl:198.18.0.2:6643", connected: true, self: false}
                - {id: db3, address: "ssl:198.18.0.3:6643", connected: true, self: true}
            - <<: *member
              name: OVN_Southbound
              server_id: db3
              role: follower
              address: ssl:198.18.0.3:6644
              connections: [{target: "pssl:6642", role: ovn-controller, inactivity_probe: 60000, owner: overlay.ovn.central}]
              servers:
                - {id: db1, address: "ssl:198.18.0.1:6644", connected: true, self: false}
                - {id: db2, address: "ssl:198.18.0.2:6644", connected: true, self: false}
                - {id: db3, address: "ssl:198.18.0.3:6644", connected: true, self: true}
