#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: pki_info
short_description: Get the CAs and certificate expiry dates of an OVN host
version_added: 0.1.0
description:
  - Returns the certificate authorities (CAs) stored on a host, the CAs that its central daemons trust, and the expiry dates of its
    certificates and trusted CAs.
  - A certificate that expires within 60 days, or a CA that expires within a year, causes a warning. In the last 30 days, it is also listed
    in RV(findings).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.pki_group
  - overlay.ovn.pki
options:
  folder:
    description:
      - The parent directory of the host's certificates. It contains the subdirectories C(central) and C(chassis), which
        M(overlay.ovn.pki_certificate) writes.
    type: path
    default: /etc/ovn/pki
  authorities_folder:
    description:
      - The directory in which M(overlay.ovn.pki_authority) stores the CAs.
    type: path
    default: /etc/overlay-ovn/authorities
  endpoints:
    description:
      - The TLS endpoints of the OVN database servers on this host. Use the option to verify that the servers have loaded a renewed
        certificate. The task fails if an endpoint does not present the certificate that is installed in the C(central) subdirectory of
        O(folder).
    type: list
    elements: str
    default: []
  wait_timeout:
    description:
      - The maximum time, in seconds, to wait for each TLS endpoint in O(endpoints) to present the currently installed certificate.
    type: int
    default: 30
notes:
  - Run the module on the host that you want to inspect, as the owner of the certificate files.
seealso:
  - module: overlay.ovn.pki_certificate
  - module: overlay.ovn.pki_authority
"""

EXAMPLES = r"""
- name: Fail if a certificate expires within 30 days
  overlay.ovn.pki_info:
  register: here
  failed_when: here.findings | length > 0
"""

RETURN = r"""
authorities:
  description:
    - The CAs stored on the host, by name. Each has C(certificate) (PEM), C(written) (the modification time), C(given) (whether the user
      provided the CA), C(starts) and C(expires) (Unix time) and C(can_sign) (whether its key is present and not encrypted).
  returned: success
  type: dict
time:
  description: The current Unix time on the host.
  returned: success
  type: int
  version_added: 0.7.0
trusted:
  description:
    - The CA certificates that the OVN database servers and ovn-northd on this host trust. The key C(central) lists the CAs for database
      hosts, and the key C(chassis) lists the CAs for chassis.
  returned: success
  type: dict
issuers:
  description: For each certificate of the host, by name, those of its configured CAs (PEM) that have signed it.
  returned: success
  type: dict
  version_added: 2.0.0
retired:
  description: The CA certificates that the OVN database servers and ovn-northd on this host used to trust and no longer do.
  returned: success
  type: list
  elements: str
ends:
  description:
    - The expiry dates of the host's certificates and trusted CAs. Each item has C(kind), C(name), C(date) (the expiry date) and C(days)
      (the number of days left).
  returned: success
  type: list
  elements: dict
findings:
  description: One message for each certificate or CA that has expired or expires within 30 days.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.pki.info import ARGUMENTS, run_pki_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_pki_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
