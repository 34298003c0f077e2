# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
breaking_changes:
  - >-
    site - a change that would turn a met item of ``ovn_expectations`` into an unmet one is rejected before any change, and fails a dry
    run. Earlier releases applied it and failed afterwards. To break a connection on purpose, edit its expectation, or pass
    ``-e ovn_simulate=warn``. The new default of ``ovn_simulate`` is ``auto``. Roles in your own plays still only warn.
  - >-
    network_zone, dns_zone - malformed ``CAA``, ``SSHFP``, ``TLSA`` and ``TXT`` data, and names that are too long, are rejected, because
    one of them could keep the name server from loading the zone. Correct the record that the error names. Replace the generic notation
    ``\#`` with the usual one of the type.
minor_changes:
  - >-
    networks - ``unmet: fail_if_new`` fails only for an expectation that the change breaks. With it, and with ``unmet: warn``, a simulation
    that cannot run causes a warning instead of a failure.
bugfixes:
  - network_zone, dns_zone - omit an instance whose name is not valid in DNS, with a warning. It made the whole zone invalid.
