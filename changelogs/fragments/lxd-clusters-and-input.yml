# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - lxd role - connecting an Incus cluster no longer erases its configuration. The role prepares all members first, requires all of them for
    the first connection, stops at the first member that fails, and does not restart a member that has lost its cluster address.
  - lxd_connection - a failed update changes no server key, and a standalone Incus can be disconnected on a host without an OVN database.
  - import_lxd playbook - validate the imported variables, and name the bridge prefixes that BGP would no longer announce.
  - bgp role - warn if a managed bridge has no next hop for an IP version, and name a trailing newline in a password.
  - acl_log_info - read syslog files and entries that follow a damaged line. A date in ``until`` includes the whole day.
  - Remove spaces from options that OVN splits at commas, such as ``virtual-parents``, and from the target of an interconnect peering.
  - Report malformed managed bridge options, oversized lease times and overlong timer directories as validation errors.
minor_changes:
  - lxd_connection - add ``state=prepared`` and the return value ``required_members``.
  - Accept more values of LXD and Incus, including lease times such as ``1d`` and ``infinite``, ranges such as ``::100-::200``,
    stateful DHCPv6 without ranges, NAT with ``network=none``, and NIC addresses with a prefix length.
  - Warn instead of failing for bridge keys without effect, ACL rules that differ only in description or logging, host bits in ACL
    and address set subnets, and bandwidth limits that ``limits_max`` overrides.
  - Ignore the read-only fields of pasted ``lxc network show`` output, and explain unsupported keys.
