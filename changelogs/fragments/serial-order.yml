# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    Tasks at once end as if one had run after the other, whatever they are: a transaction proves all that its plan was made of
    (docs/concurrency.md says why that is enough, and where it ends).
