# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Options that the upgrade modules share."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  central:
    description:
      - Whether the host runs the OVN databases and ovn-northd.
    type: bool
    default: false
  chassis:
    description:
      - Whether the host runs Open vSwitch and ovn-controller.
    type: bool
    default: false
  rollback:
    description:
      - Whether the host returns to the package versions that it had before the last upgrade.
    type: bool
    default: false
  progress_file:
    description:
      - The file on the host that records the previous package versions and the progress of the upgrade.
    type: path
    default: /var/lib/overlay-ovn/upgrade.json
"""
