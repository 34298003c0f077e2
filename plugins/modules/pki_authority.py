#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: pki_authority
short_description: Make an authority that signs certificates for OVN, and sign some
version_added: 0.1.0
description:
  - Makes a key and a certificate of an authority, if it is not there yet, and signs requests of M(overlay.ovn.pki_certificate).
  - The authority is a folder of its own. Whoever can read its key can be anybody towards the databases, so it is the owner's alone. To
    take it elsewhere, move the folder.
  - An authority of your own is C(cert.pem) and C(key.pem) in that folder; the first has its certificate, then those up to its root.
  - The role P(overlay.ovn.pki#role) uses this module for all hosts of an inventory.
requirements:
  - openssl (command), 3.0 or newer
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.pki_group
  - overlay.ovn.pki
options:
  name:
    description:
      - What the authority is called, in its certificate and as a folder.
    type: str
    required: true
  folder:
    description:
      - Where the folders of the authorities are.
    type: path
    default: /etc/overlay-ovn/authorities
  valid_days:
    description:
      - For how many days a new authority is valid.
    type: int
    default: 3650
  renew:
    description:
      - Whether a new authority takes the place of one that this module has made.
    type: bool
    default: false
  requests:
    description:
      - What to sign. A certificate says what stands here, and nothing else that a request may ask for.
    type: list
    elements: dict
    default: []
    suboptions:
      common_name:
        description:
          - Whose certificate it is. OVN wants the C(system_id) of a chassis here.
        type: str
        required: true
      names:
        description:
          - Addresses and names under which others reach the host.
        type: list
        elements: str
        default: []
      pem:
        description:
          - The request, in PEM form.
        type: str
        required: true
  certificate_days:
    description:
      - For how many days a signed certificate is valid.
    type: int
    default: 730
attributes:
  diff_mode:
    details:
      - There are no rows to show. C(changed) says that something is made or signed.
  idempotent:
    details:
      - An authority that is there stays, but for O(renew). What is in O(requests) is signed each time.
notes:
  - The module runs where the authority is, as its owner.
seealso:
  - module: overlay.ovn.pki_certificate
"""

EXAMPLES = r"""
- name: An authority for the central hosts
  overlay.ovn.pki_authority:
    name: central
"""

RETURN = r"""
certificate:
  description: The authority's own certificate, in PEM form. Empty where a check run would make it.
  returned: success
  type: str
  sample: "-----BEGIN CERTIFICATE----- ..."
signed:
  description: The new certificates by their common names, in PEM form. Empty in check mode.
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
