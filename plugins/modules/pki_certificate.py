#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: pki_certificate
short_description: Manage the TLS private key and certificate of an OVN host
version_added: 0.1.0
description:
  - Checks whether the host has a valid certificate. If it does not, the module generates a private key, which never leaves the host, and
    returns a certificate signing request (CSR).
  - A certificate whose CA has expired is replaced as soon as O(authority) contains a valid CA.
  - A certificate that is not valid yet is requested again. The module warns instead of replacing a working certificate with such a one.
  - Sign the CSR with M(overlay.ovn.pki_authority), then run this module again with O(certificate) to install the key and certificate.
  - The symbolic link C(current) in O(folder) points to a directory with C(key.pem), C(cert.pem), C(authority.pem) (the issuing CAs) and
    C(ca.pem) (the trusted CAs). Each change switches the link to a new directory, so that daemons never see a mismatched key and
    certificate.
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
  folder:
    description:
      - The directory on the host in which to store the private key and certificates.
    type: path
    required: true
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
  authority:
    description:
      - One or more CA certificates in PEM format. The host's certificate must be signed by one of these CAs.
    type: str
    required: true
  ca_certs:
    description:
      - The PEM certificates of the CAs that the host trusts when it verifies peers. By default, the host trusts the CAs in the option
        O(authority).
    type: list
    elements: str
    default: []
  certificate:
    description:
      - The signed PEM certificate to install. It must match the most recent signing request returned in RV(request).
    type: str
  certificate_file:
    description:
      - The path of your own certificate on the host. The module validates and installs it instead of creating a signing request. Requires
        O(private_key_file).
    type: path
  private_key_file:
    description:
      - The path of the private key for O(certificate_file) on the host.
    type: path
  key_type:
    description:
      - The type of the next private key that the module generates, either ECDSA P-256 or 3072-bit RSA. IPsec requires V(rsa).
    type: str
    choices: [ec, rsa]
    default: ec
  renew:
    description:
      - Whether to renew the certificate even if it is still valid.
    type: bool
    default: false
  renew_days:
    description:
      - Renew the certificate if it expires within this number of days.
    type: int
    default: 60
  renew_early:
    description:
      - Whether to also renew the certificate in its last year, or in the last third of a validity period shorter than three years.
    type: bool
    default: false
    version_added: 0.6.0
  ca_expires:
    description:
      - The Unix time at which the CA that would sign the next certificate expires, as M(overlay.ovn.pki_info) returns it.
      - An expiring certificate is kept if that CA cannot give it a later date.
    type: int
    version_added: 0.6.0
  clocks:
    description:
      - The current Unix time on other hosts, as M(overlay.ovn.pki_info) returns it. A certificate counts as not valid yet only if its start
        date is in the future for most of these clocks and the host's own. Set this option if the host's clock may be slow.
    type: list
    elements: int
    default: []
    version_added: 0.7.0
attributes:
  diff_mode:
    details:
      - No diff is returned. C(reason) explains why the current certificate must be replaced.
notes:
  - Run the module on the host that uses the certificate, as the owner of the certificate files.
seealso:
  - module: overlay.ovn.pki_authority
"""

EXAMPLES = r"""
- name: Create a signing request if the chassis needs a certificate
  overlay.ovn.pki_certificate:
    folder: /etc/ovn/pki/chassis
    common_name: host1
    authority: "{{ authority.certificate }}"
  register: asked
"""

RETURN = r"""
common_name:
  description: The common name of the host's certificate before the task ran. Empty if the host had no certificate.
  returned: success
  type: str
differs:
  description:
    - Whether the certificate files on the host needed an update. Unlike C(changed), this value is not affected by C(changed_when).
  returned: success
  type: bool
usable:
  description:
    - Whether the host had a certificate that its TLS peers accept before the task ran. A certificate that expires soon still counts as
      usable.
  returned: success
  type: bool
reason:
  description: The reason why a new certificate is needed. Empty if the current certificate can be kept.
  returned: success
  type: str
  sample: the certificate expires on 2027-01-31
request:
  description:
    - The certificate signing request, as an item for the C(requests) option of M(overlay.ovn.pki_authority). Null if no certificate is
      needed, and in check mode.
  returned: success
  type: dict
  sample: {common_name: host1, names: [], pem: "-----BEGIN CERTIFICATE REQUEST----- ..."}
"""

from ansible_collections.overlay.ovn.plugins.module_utils.pki.identity import ARGUMENTS, RULES, run_pki_certificate
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_pki_certificate, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
