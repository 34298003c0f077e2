# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - topology - the rows of a large topology are read while the topology itself is; a second, unchanged run takes less time.
  - topology - rows of a large topology that are as they are wanted are passed by before anything is planned.
