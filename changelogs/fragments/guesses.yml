# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    site - if a release of ansible-core does not show whether it parsed all inventory files, the playbook prunes nothing and removes no
    gateway, feature or host firewall rule until you set ``any_unparsed_is_failed``. It used to warn and then delete them. No supported
    release is affected.
