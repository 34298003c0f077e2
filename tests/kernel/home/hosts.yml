# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
all:
  children:
    ovn_central: {hosts: {host1: {ansible_host: 198.18.0.11}}}
    ovn_chassis: {hosts: {host1: {}}}
