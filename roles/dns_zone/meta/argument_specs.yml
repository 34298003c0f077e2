# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Serve DNS zones for OVN networks
    description:
      - Installs the authoritative name server NSD, generates a file for each zone with P(overlay.ovn.network_zone#module), and serves the
        zones.
      - When a zone file changes, NSD reloads the zone and notifies its secondary servers.
      - One DNS host is sufficient. List secondary servers in C(peers) to let them transfer the zones.
      - A zone that you remove from O(ovn_dns_zones) is no longer served. NSD configuration that the role did not create is kept.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Serve a DNS zone
        hosts: ovn_dns
        vars:
          ovn_dns_zones:
            - name: lab.example
              dns_nameservers: [ns.lab.example]
              records:
                - {name: ns, entries: [{type: A, value: 198.18.0.11}]}
        roles:
          - overlay.ovn.dns_zone
    options:
      ovn_central_group:
        description:
          - Name of the inventory group whose hosts run the OVN databases and ovn-northd.
        type: str
        default: ovn_central
      ovn_central_address:
        description:
          - IP address on which the OVN databases of a central host listen. Set it per host.
          - Defaults to C(ansible_host) if that is an IP address of the host, otherwise to the host's default IPv4 address.
        type: str
      ovn_northbound_connection:
        description:
          - Endpoints through which the DNS server reaches the OVN northbound database. Defaults to port 6641 on each central host.
        type: list
        elements: str
      ovn_dns_addresses:
        description:
          - IP addresses on which NSD listens. By default, NSD listens on all addresses, which conflicts with any other service on port 53,
            such as a local resolver.
        type: list
        elements: str
        default: []
      ovn_dns_auto_update:
        description:
          - Whether the C(site) playbook applies this role to a host in the group C(ovn_dns). C(instances), C(undo) and C(central_restore)
            then update its records, C(rotate) replaces its certificate, and C(status) checks its zones.
          - With V(false), only the C(dns) playbook changes the server. Existing zones are still served.
          - The default is V(true) if the inventory defines O(ovn_dns_zones) for the host.
        type: bool
        version_added: 0.4.0
      ovn_dns_zones:
        description:
          - Forward and reverse DNS zones to serve.
          - If the variable is not defined, existing zones are kept unless C(ovn_prune_allow_empty) is set. To delete all zones, use V([]).
        type: list
        elements: dict
        default: []
        options:
          name:
            description:
              - Name of the DNS zone, such as V(lab.example) or V(1.10.10.in-addr.arpa). Networks reference the zone with
                C(dns_zone_forward), C(dns_zone_reverse_ipv4) or C(dns_zone_reverse_ipv6).
            type: str
            required: true
          dns_nameservers:
            description:
              - Host names for the NS records of the zone, with the primary name server first.
            type: list
            elements: str
            required: true
          dns_contact:
            description:
              - Email address of the zone administrator, for the SOA record. Defaults to V(hostmaster@ZONE).
            type: str
          network_nat:
            description:
              - Whether the zone includes records for addresses that are behind NAT.
            type: bool
            default: true
          records:
            description:
              - Custom DNS records to add to the zone. See P(overlay.ovn.network_zone#module) for the format.
            type: list
            elements: dict
            default: []
          peers:
            description:
              - Secondary DNS servers that may transfer the zone and are notified when it changes. Each server needs an address, a TSIG key
                or both.
            type: list
            elements: dict
            default: []
            options:
              name:
                description:
                  - Name of the secondary DNS server. Its TSIG key is named C(ZONE_NAME), where C(ZONE) is the zone name and C(NAME) is this
                    value.
                type: str
                required: true
              address:
                description:
                  - IP address of the secondary DNS server. If omitted, zone transfers are authorized by the TSIG key alone and no
                    notifications are sent.
                type: str
              key:
                description:
                  - Base64-encoded TSIG secret (hmac-sha256) of the secondary DNS server. If omitted, zone transfers are authorized by IP
                    address alone.
                type: str
                no_log: true
      ovn_distribution:
        description:
          - Distribution family that determines the package names, service names and file paths on a host. By default, the family is
            detected from the host's facts.
        type: str
        choices: [Debian, RedHat, Fedora, Suse]
      ovn_manage_packages:
        description:
          - Whether the role installs packages on the host. With V(false), the required packages must already be installed.
        type: bool
        default: true
      ovn_dns_packages:
        description:
          - Packages to install on a DNS server. List the NSD package first.
        type: list
        elements: str
        default: [nsd]
      ovn_dns_configuration_dir:
        description:
          - Directory from which NSD includes configuration files. The default depends on O(ovn_distribution).
        type: path
      ovn_state:
        description:
          - Whether to serve the DNS zones (V(present)) or stop serving them (V(absent)).
        type: str
        choices:
          - present
          - absent
        default: present
