# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The site playbook treats an undefined variable differently from false:
# ovn_host_firewall: no rules are added or deleted
