# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""For modules that need the southbound database; C(southbound.tls) for those that do without the northbound one,
and C(southbound.writes) for those that change its rows."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  sb_connection:
    description:
      - Where the southbound database listens.
      - If not given, the environment variable E(OVN_SB_DB) is used; there, separate endpoints by commas.
    type: list
    elements: str
    default:
      - unix:/var/run/ovn/ovnsb_db.sock
"""

    TLS = r"""
options:
  ca_cert:
    description:
      - The file of the authority whose certificates are trusted, for V(ssl:) endpoints of the southbound database.
      - If not given, the environment variable E(OVN_CA_CERT) is used.
    type: path
  certificate:
    description:
      - The file of the certificate to present there.
      - If not given, the environment variable E(OVN_CERTIFICATE) is used.
    type: path
  private_key:
    description:
      - The file of that certificate's key.
      - If not given, the environment variable E(OVN_PRIVATE_KEY) is used.
    type: path
  verify_host:
    description:
      - Whether the server's certificate must name the host of the endpoint, in its subjectAltName.
      - With V(false) any certificate of the authority in O(ca_cert) will do, as it does for OVN's own tools. Certificates that
        C(ovs-pki) or MicroOVN make name no host.
      - If not given, the environment variable E(OVN_VERIFY_HOST) is used.
    type: bool
    default: true
"""

    # With the two others, the twin of SOUTHBOUND in module_utils/arguments.py.
    WRITES = r"""
options:
  timeout:
    description:
      - Seconds that the database has to answer each request, connecting and finding the leader included.
      - If not given, the environment variable E(OVN_TIMEOUT) is used.
    type: int
    default: 30
  owner:
    description:
      - Who makes the row; written to C(external_ids:overlay_owner) of rows that the task makes.
      - Rows that are there already keep the owner they have.
    type: str
    default: ansible
  report_rows:
    description:
      - Maximum number of changed rows that the C(diff) and C(commands) return values describe. V(-1) removes the limit, and V(0) omits
        both return values. The C(plan) summary is always returned.
      - By default, a change of up to 1,000 rows is returned in full. For a larger change, and in diff mode (C(--diff)), C(diff) lists the
        first 100 rows.
      - A truncated C(diff) ends with the number of omitted rows. Above the limit, C(commands) holds only a comment and the command
        C(false), so that running the script fails instead of applying part of the change.
      - If not set, the value of the E(OVN_REPORT_ROWS) environment variable is used.
    type: int
"""
