# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Replaces molecule/inventory/group_vars/lab.yml on the controller.
all:
  vars:
    ansible_user: deploy
    # Set for "all", as users do, so that it also applies to tasks delegated to localhost.
    ansible_become: true
    ansible_pipelining: true
    ansible_python_interpreter: /usr/bin/python3
    ansible_ssh_common_args: -o StrictHostKeyChecking=accept-new
    ovn_bridge_datapath_type: netdev
