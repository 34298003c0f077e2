---
security_fixes:
  - >-
    network_acl, networks - an ACL rule whose source, destination or port was a template without a result matched everything if the rule
    came from ``set_fact``, a lookup or collected variables. It is now rejected. Check the deployed rules with ``networks_info``.
breaking_changes:
  - >-
    network_acl, networks - a literal ``""`` as the source, destination or port of an ACL rule is an error, like every other empty value.
    To match everything, omit the option. Deployed ACLs do not change.
