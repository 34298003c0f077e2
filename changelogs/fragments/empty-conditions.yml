---
security_fixes:
  - >-
    network_acl, networks - an ACL rule whose source, destination or port was a template without a result matched everything if the rule
    came from ``set_fact``, a lookup or collected variables. An empty ``protocol``, ``icmp_type`` or ``icmp_code`` always did. These rules
    are now rejected. Check the deployed rules with ``networks_info``.
breaking_changes:
  - >-
    network_acl, networks - every empty condition of an ACL rule is an error, including a literal ``""`` and an empty or null
    ``protocol``, ``icmp_type`` or ``icmp_code``. To match everything, omit the option. Deployed ACLs do not change.
