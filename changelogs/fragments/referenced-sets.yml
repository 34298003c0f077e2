---
breaking_changes:
  - >-
    address_set, port_group, topology, network_address_set, network_acl, networks - deleting an address set or port group that a low-level
    rule still references is an error, because OVN then ignores the whole rule, even one that drops packets. Update or delete the rule
    first, or in the same task. The ``undo`` and ``teardown`` playbooks are not affected.
