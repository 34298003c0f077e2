# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts are those of ../../inventory; group_vars here say what is built on them.
all:
  children:
    lab:
