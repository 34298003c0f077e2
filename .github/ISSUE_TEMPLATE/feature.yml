# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: Feature request
description: Suggest a new feature for the collection.
body:
  - type: textarea
    attributes:
      label: Use case
      description: Describe what you want to do, with an example of the task or inventory that you would like to write.
    validations:
      required: true
  - type: textarea
    attributes:
      label: Current workaround
      description: List the ovn-nbctl, ovs-vsctl or lxc commands that you use instead, if any.
    validations:
      required: true
