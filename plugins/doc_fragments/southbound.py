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
      - The endpoints of the OVN southbound database, each in the form V(unix:PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT).
      - The default works on every host that the P(overlay.ovn.central#role) role has configured. If the local server is a follower, a module
        that writes connects to the leader, with that host's certificate unless C(ca_cert) is set.
      - If not set, the value of the E(OVN_SB_DB) environment variable is used, with endpoints separated by commas.
    type: list
    elements: str
    default:
      - unix:/var/run/ovn/ovnsb_db.sock
"""

    TLS = r"""
options:
  ca_cert:
    description:
      - The path to the PEM certificate of the certificate authority (CA) that is used to verify the database server. Required for V(ssl:)
        endpoints.
      - If not set, the value of the E(OVN_CA_CERT) environment variable is used.
    type: path
  certificate:
    description:
      - The path to the PEM client certificate to present to the database server on V(ssl:) endpoints.
      - If not set, the value of the E(OVN_CERTIFICATE) environment variable is used.
    type: path
  private_key:
    description:
      - The path to the PEM private key of the client certificate in O(certificate).
      - If not set, the value of the E(OVN_PRIVATE_KEY) environment variable is used.
    type: path
  verify_host:
    description:
      - Whether to verify that the C(subjectAltName) of the database server's certificate matches the host in the endpoint.
      - With V(false), the module accepts any certificate signed by the CA in O(ca_cert), as the OVN tools do. Use V(false) for certificates
        created by C(ovs-pki) or MicroOVN, which do not identify the host.
      - If not set, the value of the E(OVN_VERIFY_HOST) environment variable is used.
    type: bool
    default: true
"""

    # With the two others, the twin of SOUTHBOUND in module_utils/arguments.py.
    WRITES = r"""
options:
  timeout:
    description:
      - The timeout, in seconds, for each database request, including the time to connect and to find the RAFT leader.
      - If not set, the value of the E(OVN_TIMEOUT) environment variable is used.
    type: int
    default: 30
  owner:
    description:
      - A label that records who manages the database rows that the task creates. It is stored in C(external_ids:overlay_owner).
      - Existing rows keep their current owner.
    type: str
    default: ansible
  report_rows:
    description:
      - The maximum number of changed database rows to show in the C(diff) and C(commands) return values. V(-1) shows all rows, and V(0)
        omits both return values. The C(plan) return value is not affected.
      - By default, up to 1,000 rows are shown. If more rows change, or if you run with C(--diff), C(diff) shows only the first 100 rows.
      - If the limit is exceeded, C(diff) ends with the number of omitted rows. C(commands) then contains only a comment and the shell
        command C(false), so that you cannot apply an incomplete change by accident.
      - If not set, the value of the E(OVN_REPORT_ROWS) environment variable is used.
    type: int
"""
