# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: Bug report
description: Report behavior that differs from the documentation. To report a vulnerability, follow SECURITY.md instead.
body:
  - type: textarea
    attributes:
      label: Steps to reproduce
      description: Provide a minimal task or inventory that reproduces the problem, and the command that you ran.
    validations:
      required: true
  - type: textarea
    attributes:
      label: Expected and actual results
      description: Include the Ansible output with -vv. You can collect a redacted support bundle with the overlay.ovn.support playbook.
    validations:
      required: true
  - type: textarea
    attributes:
      label: Versions
      description: List the versions of the collection, ansible-core, OVN and the hosts' Linux distribution.
    validations:
      required: true
