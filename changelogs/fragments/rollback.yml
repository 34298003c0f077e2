# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - upgrade playbook - a DNS option that the collection sets by itself no longer prevents a rollback to a release before OVN 24.03.
