# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: Bug
description: Something does not do what its documentation says. For what an attacker could use, see SECURITY.md.
body:
  - type: textarea
    attributes:
      label: What you ran
      description: The shortest task or inventory that shows it, and the command.
    validations:
      required: true
  - type: textarea
    attributes:
      label: What happened, and what should have
      description: The output with -vv. The playbook overlay.ovn.support makes an archive of a site, without secrets.
    validations:
      required: true
  - type: textarea
    attributes:
      label: Versions
      description: Of the collection, ansible-core, OVN, and the distribution of the hosts.
    validations:
      required: true
