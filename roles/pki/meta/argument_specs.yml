# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Give hosts their keys and certificates
    description:
      - Two authorities sign. C(central) signs for those who may change networks, which are the central hosts, the host of
        O(ovn_northbound_host), those of O(ovn_clients_group) and name servers.
      - C(chassis) signs for chassis, whose certificates open the southbound database alone, and
        there only what is the chassis' own.
      - Keys never leave their hosts. A certificate is replaced 60 days before its end, when the role runs.
      - The files are in C(/etc/ovn/pki/central/current) and C(/etc/ovn/pki/chassis/current).
    author:
      - overlay.ovn contributors
    options: &options
      ovn_pki_host:
        description:
          - The host that keeps the authorities. Default is the central host that has them.
          - Whoever has them can let anybody into the databases. Where the host has none, new ones are made there, and trusted beside
            those before.
        type: str
      ovn_pki_folder:
        description:
          - Where the authorities are on that host. For one of your own, put C(cert.pem) and C(key.pem) into C(central) or C(chassis) there.
        type: path
        default: /etc/overlay-ovn/authorities
      ovn_pki_files:
        description:
          - Variable of a host. Files on that host with keys and certificates of your own, which are checked and copied into place.
          - Their authority's C(cert.pem) has to be in O(ovn_pki_folder); its key is not needed.
        type: dict
        options:
          central:
            description: What a central host, or a client of the northbound database, shows.
            type: dict
            options: &files
              certificate: {description: The certificate., type: path, required: true}
              private_key: {description: Its key., type: path, required: true}
          chassis:
            description: What a chassis shows.
            type: dict
            options: *files
      ovn_pki_names:
        description:
          - Variable of a central host. More names and addresses by which clients reach it.
        type: list
        elements: str
        default: []
      ovn_clients_group:
        description:
          - The inventory group of other hosts that get a certificate for the northbound database.
        type: str
        default: ovn_clients
      ovn_central_force:
        description:
          - Whether authorities may change while chassis do not hear of it. Meant for one run, with C(-e).
        type: bool
        default: false
      ovn_central_group:
        description:
          - The inventory group of the hosts that run OVN's databases.
        type: str
        default: ovn_central
      ovn_chassis_group:
        description:
          - The inventory group of the hosts that run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_dns_group:
        description:
          - The inventory group of the hosts that serve names. They read the northbound database.
        type: str
        default: ovn_dns
      ovn_central_address:
        description:
          - Variable of a central host. The address that its databases listen on, which its certificate names.
        type: str
      ovn_northbound_host:
        description:
          - The host that northbound tasks run on. Default is the first central host that answers.
        type: str
      ovn_system_id:
        description:
          - The chassis' name, which its certificate bears. Default is the host's name in the inventory.
        type: str
  rotate:
    short_description: Replace keys and certificates, or the authorities
    description:
      - To be run on all hosts that have certificates, as the playbook C(rotate) does. A run that was broken off can be run again.
    author:
      - overlay.ovn contributors
    options:
      <<: *options
      ovn_rotate:
        description:
          - With V(authorities) these are new, too, unless they are your own, and all former ones are trusted no longer.
        type: str
        choices: [certificates, authorities]
        default: certificates
