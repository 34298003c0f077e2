#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: pki_info
short_description: Look at the certificates and authorities of a host
version_added: 0.1.0
description:
  - Says which authorities a host keeps, which it trusts as a central host, and when these and its certificates end.
  - An end within 60 days is a warning, one within 30 days a finding.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.pki_group
  - overlay.ovn.pki
options:
  folder:
    description:
      - Where the folders C(central) and C(chassis) of M(overlay.ovn.pki_certificate) are.
    type: path
    default: /etc/ovn/pki
  authorities_folder:
    description:
      - Where those of M(overlay.ovn.pki_authority) are.
    type: path
    default: /etc/overlay-ovn/authorities
  endpoints:
    description:
      - Servers of this host that have to show its certificate C(central). The module fails where one does not.
    type: list
    elements: str
    default: []
  wait_timeout:
    description:
      - How many seconds each may take for that.
    type: int
    default: 30
notes:
  - The module runs on the host that it looks at, as the owner of the files.
seealso:
  - module: overlay.ovn.pki_certificate
  - module: overlay.ovn.pki_authority
"""

EXAMPLES = r"""
- name: Fail where a certificate ends soon
  overlay.ovn.pki_info:
  register: here
  failed_when: here.findings | length > 0
"""

RETURN = r"""
authorities:
  description: Those that are kept here, by name, with their C(certificate), when it was C(written), and whether the user has C(given) it.
  returned: success
  type: dict
trusted:
  description: The certificates of the authorities that the daemons of a central host trust, a list for C(central) and one for C(chassis).
  returned: success
  type: dict
retired:
  description: Those that they have trusted before.
  returned: success
  type: list
  elements: str
ends:
  description: Of each certificate and trusted authority its C(kind), C(name), last C(date), and the C(days) until then.
  returned: success
  type: list
  elements: dict
findings:
  description: What ends within 30 days, in words.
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
