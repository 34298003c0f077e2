# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Ansible validates the variables of this entry point against meta/argument_specs.yml, so it needs no tasks.
[]
