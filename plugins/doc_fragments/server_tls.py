# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Documentation for the options that nb_ssl and sb_ssl share."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  server_private_key:
    description:
      - The path to the PEM private key of the server, on the database hosts. Sets the C(private_key) column. Required when creating the TLS
        configuration.
    type: path
  server_certificate:
    description:
      - The path to the PEM certificate of the server, on the database hosts. Sets the C(certificate) column. Required when creating the TLS
        configuration.
    type: path
  server_ca_cert:
    description:
      - The path on the database hosts to the PEM CA certificate. The database server uses it to verify clients. Sets the C(ca_cert) column.
        Required when creating the TLS configuration.
    type: path
  bootstrap_ca_cert:
    description:
      - Whether the database server obtains the CA certificate from its first TLS peer if the CA file does not exist. The first peer is
        trusted without verification (trust on first use).
    type: bool
  ssl_protocols:
    description:
      - The TLS versions that the database server accepts, as a comma-separated list or a range such as V(TLSv1.2-TLSv1.3) or V(TLSv1.2+).
      - If no value is stored, the server uses its default, which is V(TLSv1.2+) in recent releases.
    type: str
  ssl_ciphers:
    description:
      - The ciphers that the database server accepts for TLS 1.2, in OpenSSL cipher list format.
      - If no value is stored, the server uses its default, which is V(DEFAULT:@SECLEVEL=2) in recent releases.
    type: str
  ssl_ciphersuites:
    description:
      - The cipher suites that the database server accepts for TLS 1.3 and later, in OpenSSL format. If no value is stored, the OpenSSL
        default applies. Requires OVN 25.03 or later.
    type: str
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the TLS configuration.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
"""
