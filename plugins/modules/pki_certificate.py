#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: pki_certificate
short_description: Keep a host's key and certificate for OVN
version_added: 0.1.0
description:
  - Looks whether the host has a certificate that will do. If not, it makes a key, which never leaves the host, and returns a request.
    M(overlay.ovn.pki_authority) signs that, and a second task with O(certificate) puts all in place.
  - In O(folder) there is then C(current), with C(key.pem), C(cert.pem), C(authority.pem), and C(ca.pem) with whom to trust. It leads to a
    new folder with each change, so that no daemon finds a key beside the certificate of another.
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
  folder:
    description:
      - Where the files are.
    type: path
    required: true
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
  authority:
    description:
      - The certificates of the authorities that may have signed it, in PEM form.
    type: str
    required: true
  ca_certs:
    description:
      - Certificates of the authorities whose hosts this one trusts, each in PEM form. By default it is O(authority).
    type: list
    elements: str
    default: []
  certificate:
    description:
      - The signed certificate for the request that was returned last, in PEM form.
    type: str
  certificate_file:
    description:
      - A certificate of your own on the host, which is checked and copied. None is asked for then.
    type: path
  private_key_file:
    description:
      - Its key.
    type: path
  renew:
    description:
      - Whether a certificate is replaced that would still do.
    type: bool
    default: false
  renew_days:
    description:
      - How many days before its end a certificate is replaced.
    type: int
    default: 60
attributes:
  diff_mode:
    details:
      - There are no rows to show. C(reason) says what is wrong with the certificate that is there.
notes:
  - The module runs on the host whose certificate it is, as the owner of the files.
seealso:
  - module: overlay.ovn.pki_authority
"""

EXAMPLES = r"""
- name: See whether this chassis needs a certificate
  overlay.ovn.pki_certificate:
    folder: /etc/ovn/pki/chassis
    common_name: host1
    authority: "{{ authority.certificate }}"
  register: asked
"""

RETURN = r"""
common_name:
  description: Whose certificate the host had. Empty where it had none.
  returned: success
  type: str
differs:
  description: Whether the files were not as they should be. For a task that only looks, and so reports no change.
  returned: success
  type: bool
usable:
  description: Whether the host had a certificate that others take, be it near its end.
  returned: success
  type: bool
reason:
  description: Why another certificate is needed. Empty when the one that is there will do.
  returned: success
  type: str
  sample: it ends on 2027-01-31
request:
  description: What M(overlay.ovn.pki_authority) is to sign, as an entry of its option C(requests). Null when nothing is, and in check mode.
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
