---
release_summary: >-
  This release lets hundreds of networks share one uplink, gives containers addresses from pools, validates inventories without hosts, and
  tests the routed path in ``status``. It also corrects settings from templates and imported playbooks that were silently ignored.
  The first run of ``site`` updates existing rows and keeps open connections. The update procedure is in
  ``docs/docsite/rst/guide_installation.rst``.
