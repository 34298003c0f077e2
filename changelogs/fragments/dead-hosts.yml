# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    status playbook - ``host-unreachable`` names the networks that are probably offline and the next step for the site's layout.
    ``site`` and ``evacuate`` refer to ``status`` when they cannot reach a host.
  - site playbook - the summary names the evacuated hosts that were skipped.
bugfixes:
  - status playbook - ``bridge-drift`` on an evacuated host now advises ``return_to_service`` instead of ``site``, which skips that host.
