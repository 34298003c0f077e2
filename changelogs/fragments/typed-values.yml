# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
minor_changes:
  - >-
    networks - ``unmet: fail_if_new`` fails only for an expectation that the change breaks. With it, and with ``unmet: warn``, a simulation
    that cannot run causes a warning instead of a failure.
bugfixes:
  - network_zone, dns_zone - omit an instance whose name is not valid in DNS, with a warning. It made the whole zone invalid.
