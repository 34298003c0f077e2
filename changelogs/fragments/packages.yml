# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - package_facts - the roles look for packages with this new module. It needs no python3-apt, and leaves C(ansible_facts.packages) alone.
