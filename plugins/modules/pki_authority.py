#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: pki_authority
short_description: Create a certificate authority (CA) for OVN and sign certificates
version_added: 0.1.0
description:
  - Creates the private key and certificate of a CA if they do not exist, and signs certificate signing requests from
    M(overlay.ovn.pki_certificate).
  - Each CA is stored in its own directory. Only the owner has access, because anyone with the CA key can impersonate any host to the
    databases. To move the CA to another host, move the directory.
  - To use your own CA, put C(cert.pem) and C(key.pem) in the CA's directory. C(cert.pem) must contain the CA certificate followed by its
    chain up to the root CA.
  - New CAs and certificates are valid from 24 hours before they are issued, to tolerate clock skew.
  - The role P(overlay.ovn.pki#role) uses this module for all hosts of an inventory.
requirements:
  - openssl (command), 1.1.1 or later
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.pki_group
  - overlay.ovn.pki
options:
  name:
    description:
      - The name of the CA, which is used in its certificate and as its directory name.
    type: str
    required: true
  folder:
    description:
      - The directory that contains one subdirectory for each CA.
    type: path
    default: /etc/overlay-ovn/authorities
  valid_days:
    description:
      - The validity period of a new CA certificate, in days.
    type: int
    default: 3650
  renew:
    description:
      - Whether to generate a new CA that replaces the existing one. Applies only to a CA that this module created.
    type: bool
    default: false
  requests:
    description:
      - The certificate signing requests (CSRs) to sign. The common name and subject alternative names of each certificate come from
        O(requests[].common_name) and O(requests[].names). Names inside the CSR are ignored.
    type: list
    elements: dict
    default: []
    suboptions:
      common_name:
        description:
          - The common name (CN) of the certificate. For a chassis, OVN requires the CN to be the Open vSwitch C(system-id) of the chassis.
        type: str
        required: true
      names:
        description:
          - The IP addresses and DNS names of the host, for the certificate's subject alternative names (SANs).
        type: list
        elements: str
        default: []
      unit:
        description:
          - The organizational unit (OU) of the certificate. ovs-monitor-ipsec cannot read a subject that has only a common name.
        type: str
        choices: [ipsec]
      pem:
        description:
          - The certificate signing request in PEM format.
        type: str
        required: true
  certificate_days:
    description:
      - The validity period of the signed certificates, in days.
    type: int
    default: 730
  until_ca_expires:
    description:
      - Whether the signed certificates expire together with the CA, instead of after the default of O(certificate_days).
      - Any other value of O(certificate_days) still limits their validity period.
    type: bool
    default: false
    version_added: 0.6.0
  max_days:
    description:
      - An upper limit for the validity period of the signed certificates, in days.
    type: int
    version_added: 0.6.0
attributes:
  diff_mode:
    details:
      - No diff is returned. C(changed) indicates that a CA was created or a certificate was signed.
  idempotent:
    details:
      - An existing CA is kept unless O(renew=true). The items of O(requests) are signed on every run.
notes:
  - Run the module on the CA host, as the owner of the CA files.
seealso:
  - module: overlay.ovn.pki_certificate
"""

EXAMPLES = r"""
- name: Create a CA for the central hosts
  overlay.ovn.pki_authority:
    name: central
"""

RETURN = r"""
certificate:
  description: The CA certificate in PEM format. Empty in check mode if the CA would be created.
  returned: success
  type: str
  sample: "-----BEGIN CERTIFICATE----- ..."
signed:
  description: The signed certificates in PEM format, by common name. Empty in check mode.
  returned: success
  type: dict
  sample: {host1: "-----BEGIN CERTIFICATE----- ..."}
"""

from ansible_collections.overlay.ovn.plugins.module_utils.pki.authority import ARGUMENTS, run_pki_authority
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_pki_authority)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
