# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _certificates
short_description: (internal) Manage all certificates of a host
version_added: 0.2.0
description:
  - This module is internal to the collection and may change without notice. Do not use it in a task.
  - It runs M(overlay.ovn.pki_certificate) for several certificates in one process.
options:
  certificates:
    description: The options of M(overlay.ovn.pki_certificate), by the name of the certificate.
    type: dict
    required: true
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Request a chassis certificate
  overlay.ovn._certificates:
    certificates:
      chassis: {folder: /etc/ovn/pki/chassis, common_name: host1, authority: "{{ ca }}"}
"""

RETURN = r"""
changes:
  description: One phrase for each change.
  returned: success
  type: list
  elements: str
certificates:
  description: The results of M(overlay.ovn.pki_certificate), by the name of the certificate.
  returned: success
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.pki.batch import ARGUMENTS, run_certificates
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_certificates)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
