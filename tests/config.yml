# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Without this, ansible-test 2.16 requires the boilerplate of Python 2 in every module.
modules:
  python_requires: ">=3.9"
