# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - The repository's script ``tests/tools/quick-start`` tests the README's quick start on a disposable host of any distribution, locally or
    over SSH.
