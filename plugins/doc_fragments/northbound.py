# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of CONNECTION in module_utils/arguments.py; with C(northbound.owner), for modules that write, of NORTHBOUND."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  nb_connection:
    description:
      - Where the northbound database listens, as V(unix:PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT).
      - Name all servers of a cluster, or of an active and a standby server. The one that writes is found, whichever that is.
      - Modules that only read take one that follows, with a warning, where none leads.
      - If not given, the environment variable E(OVN_NB_DB) is used; there, separate endpoints by commas.
    type: list
    elements: str
    default:
      - unix:/var/run/ovn/ovnnb_db.sock
  ca_cert:
    description:
      - File with the certificate of the authority to trust, in PEM form. Needed for V(ssl:) endpoints.
      - If not given, the environment variable E(OVN_CA_CERT) is used.
    type: path
  certificate:
    description:
      - File with this client's certificate, in PEM form, for servers that ask for one.
      - If not given, the environment variable E(OVN_CERTIFICATE) is used.
    type: path
  private_key:
    description:
      - File with the private key of O(certificate), in PEM form.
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
  timeout:
    description:
      - Seconds that the database has to answer each request, connecting and finding the leader included.
      - If not given, the environment variable E(OVN_TIMEOUT) is used.
    type: int
    default: 30
"""

    OWNER = r"""
options:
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
  strict:
    description:
      - Whether to treat validation warnings as errors, so that the task fails before it changes anything.
      - Warnings cover input that OVN accepts but that is probably a mistake, such as an unknown key in C(options), incomplete DHCP options,
        a reference to a port, port group, address set or meter that does not exist, or the deletion of one that is still referenced.
      - Rows that are already in the desired state are not validated again.
    type: bool
    default: false
notes:
  - The module runs where the task runs. Run it on a host that reaches the database, such as a central node or the controller.
  - "On the controller (C(connection: local), or C(delegate_to: localhost)) it runs in Ansible's own process, which is much quicker."
  - Where an option names another row, that row's UUID will do as well. That is how rows of others are named that have no name.
  - Rows that another system marked as its own (OpenStack, OVN-Kubernetes, Kube-OVN, LXD, Incus), or that bear one of its names,
    are neither changed nor removed, nor is what hangs at them, and nothing is made there.
  - A row that others name by a text, inside of a match as well, is not removed as long as they do.
"""
