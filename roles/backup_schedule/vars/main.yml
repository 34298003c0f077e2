# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__backup_schedule_settings: "{{ lookup('overlay.ovn._settings', 'features.backup_schedule:BackupSchedule') }}"
