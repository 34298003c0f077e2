#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ipsec_host
short_description: (internal) Configure IPsec for the Geneve tunnels of an OVN chassis
version_added: 0.1.0
description:
  - Configures and starts strongSwan and ovs-monitor-ipsec with the certificate in C(/etc/ovn/pki/ipsec), and blocks unencrypted Geneve
    packets.
  - Encryption must be switched on for all chassis together. Use the role P(overlay.ovn.ipsec#role), which runs the steps in a safe order.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.open_vswitch
  - overlay.ovn.open_vswitch.owner
options:
  state:
    description:
      - V(present) runs the IPsec daemons and blocks unencrypted Geneve packets.
      - V(prepared) runs the IPsec daemons and allows unencrypted Geneve packets.
      - V(reloaded) only loads changed certificates, and does nothing on a host without IPsec.
      - V(absent) stops the IPsec daemons, restores their previous configuration, and deletes the key and the certificates.
    type: str
    choices: [prepared, present, reloaded, absent]
    default: present
  peers:
    description:
      - The tunnel addresses of the other chassis. With O(state=present), a host whose tunnels have not been tested yet must complete a
        key exchange with at least one of them.
      - Then test a tunnel to one of RV(peers_to_test) with M(overlay.ovn.ipsec_info). To record that the test passed, run this module
        again without O(peers).
    type: list
    elements: str
    default: []
seealso:
  - module: overlay.ovn.ipsec_info
"""

EXAMPLES = r"""
- name: Load a renewed IPsec certificate
  overlay.ovn.ipsec_host:
    state: reloaded
"""

RETURN = r"""
diff:
  description: The changes that the task made, or would make in check mode. Private keys are not shown.
  returned: success
  type: list
  elements: dict
peers_to_test:
  description: The O(peers) with which the key exchange succeeded. Empty if the host's tunnels have already been tested, and in check mode.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.ipsec.host import ARGUMENTS, run_ipsec_host
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_ipsec_host)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
