# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Serve the DNS zones of networks
    description:
      - Installs NSD, an authoritative name server, writes a zone file for each zone with P(overlay.ovn.network_zone#module), and serves
        them.
      - Run it again, or from time to time, for new instances to get their names. NSD reads a zone again when its file has changed, and
        tells the zone's peers.
      - One host is enough. Others that shall serve the zones too get them from it, as peers.
      - A zone that is not named any more is no longer served. What others configured in NSD stays.
    author:
      - overlay.ovn contributors
    options:
      ovn_central_group:
        description:
          - The inventory group of the hosts that run OVN's databases.
        type: str
        default: ovn_central
      ovn_central_address:
        description:
          - Variable of a central host. The address that its databases listen on.
          - Default is C(ansible_host) where that is an IP address, else the host's default IPv4 address.
        type: str
      ovn_northbound_connection:
        description:
          - Where the northbound database listens, as seen from the name server. The central hosts' addresses by default.
        type: list
        elements: str
      ovn_dns_addresses:
        description:
          - The addresses that NSD listens on. All addresses of the host by default, which leaves no room for another server on port 53,
            such as a resolver on the loopback address.
        type: list
        elements: str
        default: []
      ovn_dns_zones:
        description:
          - The zones, those of names and those that lead back.
        type: list
        elements: dict
        default: []
        options:
          name:
            description:
              - The zone's name, such as V(lab.example) or V(1.10.10.in-addr.arpa). Networks name it with C(dns_zone_forward),
                C(dns_zone_reverse_ipv4) or C(dns_zone_reverse_ipv6).
            type: str
            required: true
          dns_nameservers:
            description:
              - The names of the zone's name servers, the primary one first.
            type: list
            elements: str
            required: true
          dns_contact:
            description:
              - The mail address of who answers for the zone, V(hostmaster@ZONE) by default.
            type: str
          network_nat:
            description:
              - Whether addresses are in the zone that their network translates.
            type: bool
            default: true
          records:
            description:
              - Records of your own, see P(overlay.ovn.network_zone#module).
            type: list
            elements: dict
            default: []
          peers:
            description:
              - Servers that may transfer the zone, and are told when it has changed.
            type: list
            elements: dict
            default: []
            options:
              name:
                description:
                  - The peer's name. Its key is called C(ZONE_NAME).
                type: str
                required: true
              address:
                description:
                  - The peer's address. Without it the key alone decides, and nobody is told.
                type: str
              key:
                description:
                  - The secret of the peer's TSIG key (hmac-sha256), in base64. Without it the address alone decides.
                type: str
                no_log: true
      ovn_distribution:
        description:
          - Variable of a host. Whose names of packages, services and files it has. Default is what its facts say.
        type: str
        choices: [Debian, RedHat, Fedora, Suse]
      ovn_manage_packages:
        description:
          - Variable of a host. Whether packages are installed there. With V(false) all that is needed is taken to be there.
        type: bool
        default: true
      ovn_dns_packages:
        description:
          - The packages of a name server, that of NSD first.
        type: list
        elements: str
        default: [nsd]
      ovn_dns_configuration_dir:
        description:
          - The folder whose files NSD's configuration includes. Default is that of O(ovn_distribution).
        type: path
      ovn_state:
        description:
          - Whether the zones are served.
        type: str
        choices:
          - present
          - absent
        default: present
