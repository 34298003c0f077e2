# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: >-
  This release is the candidate for 1.0. Load balancers can drain a backend, keep a client on one backend, and listen on a host's own
  address. Inventories and playbooks need no changes. If you keep a private key in the same file as a certificate, read the security fixes.
  On hosts that publish a UDP port, ``ovn_plan_verify`` reports a change until ``site`` has run.
