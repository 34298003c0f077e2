# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Documents CONNECTION in module_utils/features/interconnect/client.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  ic_nb_connection:
    description:
      - The endpoints of the interconnection northbound database, such as V(ssl:198.18.0.11:6645).
      - If not set, the E(OVN_IC_NB_DB) environment variable is used, and then the endpoints with which the site was last configured.
    type: list
    elements: str
  ic_sb_connection:
    description:
      - The endpoints of the interconnection southbound database, such as V(ssl:198.18.0.11:6646).
      - If not set, the E(OVN_IC_SB_DB) environment variable is used, and then the endpoints with which the site was last configured.
    type: list
    elements: str
  ic_ca_cert:
    description:
      - The path to the PEM CA certificates that verify the interconnection database servers.
      - Defaults to the path with which the site was last configured, and then to O(ca_cert).
    type: path
"""
