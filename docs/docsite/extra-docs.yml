# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
sections:
  - title: Getting started
    toctree:
      - guide_installation
      - guide_quick_start
      - guide_tutorial
      - guide_concepts
      - guide_roles
  - title: Configuration
    toctree:
      - guide_networks
      - guide_uplinks
      - guide_managed_bridge
      - guide_containers
      - guide_instances
      - guide_acls
      - guide_forwards
      - guide_interconnect
      - guide_ipsec
      - guide_bgp
      - guide_dns
  - title: Operations
    toctree:
      - guide_inventory_tests
      - guide_changes
      - guide_pruning
      - guide_maintenance
      - guide_failure_detection
      - guide_cluster
      - guide_health
      - guide_backup
      - guide_upgrades
      - guide_security
      - guide_reachability
      - guide_drift
      - guide_troubleshooting
      - guide_uninstall
  - title: Integration
    toctree:
      - guide_existing_ovn
      - guide_lxd_import
      - guide_lxd
      - guide_awx
  - title: Reference
    toctree:
      - guide_variables
      - guide_playbooks
      - guide_modules
      - guide_sizing
      - guide_large_sites
      - guide_lxd_differences
  - title: Development
    toctree:
      - guide_architecture
      - guide_decisions
      - guide_testing
      - guide_extending
