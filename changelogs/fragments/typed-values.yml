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
  - >-
    site, instances, dns, validate, roles - an unquoted name or number that YAML converts, such as ``010`` (8), ``20:21`` (1221), ``1.10``
    (1.1), ``no`` or a date, is an error. Run ``validate``, and put the value in quotes in each line that it names. If the converted value
    is already deployed and must stay, write that value instead, such as ``8``.
  - >-
    site, instances, dns, validate, roles - a misspelt boolean variable that is true, such as ``ovn_ipsec_enabled``, is an error unless the
    variable that it resembles is set. Rename it, which turns the feature on, or set that variable to its current value.
minor_changes:
  - >-
    networks - ``unmet: fail_if_new`` fails only for an expectation that the change breaks. With it, and with ``unmet: warn``, a simulation
    that cannot run causes a warning instead of a failure.
bugfixes:
  - network_zone, dns_zone - omit an instance whose name is not valid in DNS, with a warning. It made the whole zone invalid.
