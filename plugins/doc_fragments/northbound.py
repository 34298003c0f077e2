# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of CONNECTION in module_utils/arguments.py; with C(northbound.owner), for modules that write, of NORTHBOUND."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  nb_connection:
    description:
      - The endpoints of the OVN northbound database, each in the form V(unix:PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT).
      - List all members of a RAFT cluster, or both servers of an active-standby pair. The module connects to the leader or the active
        server. If that fails, the module uses an OVSDB relay from the list, provided that the relay is connected to its upstream server.
      - The default works on every host that the P(overlay.ovn.central#role) role has configured. If the local server is a follower, a module
        that writes connects to the leader, with that host's certificate unless O(ca_cert) is set.
      - If no leader is available, read-only modules use a follower and print a warning.
      - To accept only the servers of one RAFT cluster, add the item V(cid:UUID) with the full cluster ID.
      - If not set, the value of the E(OVN_NB_DB) environment variable is used, with endpoints separated by commas.
    type: list
    elements: str
    default:
      - unix:/var/run/ovn/ovnnb_db.sock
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
  timeout:
    description:
      - The timeout, in seconds, for each database request, including the time to connect and to find the RAFT leader.
      - If not set, the value of the E(OVN_TIMEOUT) environment variable is used.
    type: int
    default: 30
"""

    OWNER = r"""
options:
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
  strict:
    description:
      - Whether to treat validation warnings as errors, so that the task fails before it changes anything.
      - The module warns about input that OVN accepts but that is probably a mistake, such as an unknown key in C(options) or incomplete
        DHCP options. It also warns if the change leaves a reference to a missing port, port group, address set or meter.
      - Warnings about the effects of a valid network configuration, such as a known bug of the OVN release, remain warnings.
      - Rows that are already in the desired state are not validated again.
    type: bool
    default: false
notes:
  - Run the task on a host that can connect to the northbound database, such as an OVN central host or the Ansible controller.
  - "On the controller (C(connection: local) or C(delegate_to: localhost)), the module runs inside the Ansible process, which is much
    faster."
  - An option that references another database row by name also accepts the UUID of that row. Use the UUID for unnamed rows that other tools
    created.
  - The module does not modify, delete or add children to rows that belong to OpenStack, OVN-Kubernetes, Kube-OVN, LXD or Incus. Such rows
    are recognized by their C(external_ids) or names, and their child rows are protected too.
  - Deleting a port group or address set that a match expression still references is an error, because OVN would ignore the whole rule.
    Deleting a port or meter that another row references by name causes a warning, or an error with O(strict=true).
"""
