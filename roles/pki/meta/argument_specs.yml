# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Issue TLS keys and certificates for OVN hosts
    description:
      - The role manages two certificate authorities (CAs). The C(central) CA signs the certificates that grant permission to change
        networks. These certificates are issued to central hosts, O(ovn_northbound_host), the hosts in O(ovn_clients_group) and DNS servers.
      - The C(chassis) CA signs chassis certificates, which give access only to the southbound database. With RBAC, a chassis can modify
        only its own rows.
      - Private keys never leave their hosts. Each run renews the certificates that are in their last year, or in the last third of a
        validity period shorter than three years, unless their CA expires first.
      - Keys and certificates are installed in C(/etc/ovn/pki/central/current) and C(/etc/ovn/pki/chassis/current).
    author:
      - overlay.ovn contributors
    examples: |
      - name: Issue and renew the certificates
        hosts: ovn_central:ovn_chassis
        roles:
          - overlay.ovn.pki
    options: &options
      ovn_pki_host:
        description:
          - Host that stores the certificate authorities (CAs). Defaults to the central host on which the CAs already exist.
          - Anyone with the CA keys can grant access to the OVN databases. If you name a host that has no CAs, the role creates new CAs
            there, and the previous CAs remain trusted.
        type: str
      ovn_pki_folder:
        description:
          - Directory on the CA host that stores the certificate authorities. To use your own CA, place its C(cert.pem) and C(key.pem) in
            the C(central) or C(chassis) subdirectory.
        type: path
        default: /etc/overlay-ovn/authorities
      ovn_pki_files:
        description:
          - Certificates and private keys to install if you issue them yourself with an external CA. Set this variable per host, with the
            paths of the files on that host. The role validates the files first.
          - The certificate of the external CA must be stored as C(cert.pem) under O(ovn_pki_folder). The CA's private key is not needed.
        type: dict
        options:
          central:
            description:
              - Certificate and private key for a central host or a client of the northbound database.
            type: dict
            options: &files
              certificate: {description: Path to the PEM certificate on the host., type: path, required: true}
              private_key: {description: Path to the PEM private key on the host., type: path, required: true}
          chassis:
            description:
              - Certificate and private key that a chassis presents to the southbound database.
            type: dict
            options: *files
          ipsec:
            description:
              - Certificate and RSA private key for C(ovn_ipsec), issued by the chassis CA.
              - The subject must have the form C(/OU=ipsec/CN=SYSTEM_ID), and the system ID must also be a subject alternative name.
            type: dict
            options: *files
      ovn_pki_certificate_days:
        description:
          - Validity period of new host certificates in days, at least 90. By default, a certificate expires together with its CA.
          - Set the same value for all hosts. To apply it to existing certificates, run the C(rotate) playbook.
        type: int
        version_added: 0.6.0
      ovn_pki_names:
        description:
          - Additional DNS names and IP addresses (subject alternative names) for the certificate of a central host. Set them per host.
        type: list
        elements: str
        default: []
      ovn_clients_group:
        description:
          - Name of the inventory group whose hosts receive a client certificate for the northbound database.
        type: str
        default: ovn_clients
      ovn_central_force:
        description:
          - Whether to change the certificate authorities (CAs) even if some chassis are not part of the run and therefore will not receive
            the new CA certificates.
          - Pass this variable with C(-e) for a single run.
        type: bool
        default: false
      ovn_central_group:
        description:
          - Name of the inventory group whose hosts run the OVN databases and ovn-northd.
        type: str
        default: ovn_central
      ovn_chassis_group:
        description:
          - Name of the inventory group whose hosts run ovn-controller.
        type: str
        default: ovn_chassis
      ovn_lxd_group:
        description:
          - Name of the inventory group whose hosts run LXD or Incus. These hosts get a certificate for the northbound database.
        type: str
        default: ovn_lxd
      ovn_dns_group:
        description:
          - Name of the inventory group of the DNS servers, which need a client certificate to read the northbound database.
        type: str
        default: ovn_dns
      ovn_central_address:
        description:
          - IP address on which the OVN databases of a central host listen. The address is included in the host's certificate.
        type: str
      ovn_northbound_host:
        description:
          - Host on which the tasks that access the northbound database run. The host needs C(python3-ovsdbapp) and network access to the
            database.
          - Defaults to the first reachable central host that has the databases.
        type: str
      ovn_system_id:
        description:
          - Name of the chassis in the southbound database, used as the common name of its certificate. Defaults to the inventory hostname.
        type: str
  rotate:
    short_description: Rotate host certificates or certificate authorities
    description:
      - Replaces the private key and certificate of each host. Run this entry point on all hosts that have certificates, as the C(rotate)
        playbook does. An interrupted rotation can safely be repeated.
    author:
      - overlay.ovn contributors
    options:
      <<: *options
      ovn_rotate:
        description:
          - Which TLS keys and certificates to replace. V(certificates) replaces the host keys and certificates.
          - V(authorities) also replaces the CAs that the role generated, and the hosts stop trusting all old CAs. If you supplied your own
            CA, replace it yourself first.
        type: str
        choices: [certificates, authorities]
        default: certificates
