# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where a central host keeps its files, and how long its daemons may take."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  database_folder:
    description:
      - Where the files of the databases are.
    type: path
    default: /var/lib/ovn
  run_folder:
    description:
      - Where the control sockets of the daemons are.
    type: path
    default: /var/run/ovn
  schema_folder:
    description:
      - Where the schemas of OVN's databases are.
    type: path
    default: /usr/share/ovn
  timeout:
    description:
      - Seconds that a daemon of this host has to answer each request.
    type: int
    default: 10
"""
