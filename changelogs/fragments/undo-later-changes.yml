---
breaking_changes:
  - >-
    undo, networks - the rollback of an earlier change fails if it would also revert a later change of the same resource, which it used to
    do without a warning. Roll back the later change first, or include it with ``ovn_undo_since`` or ``rollback_since``.
bugfixes:
  - explain, reachability - a connection of a NIC with ``enabled=false`` fails with that reason, instead of blaming port security.
