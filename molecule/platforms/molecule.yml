# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The quick start on imitations of Rocky Linux and Ubuntu. Both are built from Debian's packages.
# Ubuntu 26.04 has sudo-rs, netplan, ufw and Docker. Rocky Linux 9 has dnf with placeholder RPMs, NetworkManager, firewalld and a second
# Python. The tests follow the printed remedies, and reboot.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/
scenario:
  test_sequence: [prepare, verify]
