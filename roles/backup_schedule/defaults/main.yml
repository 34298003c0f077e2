# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The default of ovn_central_backup_dir is in the common role. The other variables stay undefined. Effective defaults:
# ovn_central_backup_schedule: daily
# ovn_central_backup_keep: 14
{}
