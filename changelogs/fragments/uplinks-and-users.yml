---
minor_changes:
  - networks - an uplink is remembered by itself, in a row that OVN does not look at. It can be changed, removed with ``state=absent`` in
    its entry, and purged.
  - networks_info - what is wrong with entries that the database remembers is returned as ``findings``.
