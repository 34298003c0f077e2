# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Directory and timeout options of the modules that run on a central host."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  database_folder:
    description:
      - The directory that contains the OVN database files.
    type: path
    default: /var/lib/ovn
  run_folder:
    description:
      - The directory that contains the control sockets of the OVN daemons.
    type: path
    default: /var/run/ovn
  schema_folder:
    description:
      - The directory that contains the OVN database schema files.
    type: path
    default: /usr/share/ovn
  timeout:
    description:
      - The timeout, in seconds, for each request to an OVN daemon on the host.
    type: int
    default: 10
"""
