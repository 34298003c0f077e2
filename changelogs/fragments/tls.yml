# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
major_changes:
  - site - unless C(ovn_tls=false), the databases, their clusters and their clients speak TLS, with certificates of the new role
    C(pki). A chassis' certificate does not open the northbound database.
minor_changes:
  - pki_authority, pki_certificate - the new modules make an authority, and keep the certificates of hosts.
  - sb_connection, sb_ssl - the new modules say where the southbound database listens, for whom, and with which files.
  - roles - C(ovn_ca_cert), C(ovn_certificate), C(ovn_private_key) and C(ovn_verify_host) are for databases that others set up with TLS.
  - preflight - the new role has what the role C(common) checked before a run. Playbooks load faster.
  - rotate - the new playbook replaces certificates or authorities. C(status) tells their ends, by the new module C(pki_info).
  - backup, central_restore, central_recover - new playbooks for the databases, with the modules C(database_backup) and C(database_restore).
