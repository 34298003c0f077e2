# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - container_driver - return ``update_only``.
bugfixes:
  - drift playbook - after an update of the collection, warn instead of failing until ``site`` has replaced the Docker or Podman driver.
