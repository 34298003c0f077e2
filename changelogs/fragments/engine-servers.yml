# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - modules with C(ca_cert) - the new option C(verify_host), by default true, says whether the server's certificate must name the host of
    the endpoint. With false the authority alone is checked, as by OVN's own tools. The error about a certificate for another host names it.
  - info modules - where no server of a cluster leads, one that follows is read, with a warning.
  - all modules - what was not foreseen is one message with what to report, and no traceback.
