# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: Feature
description: Something that the collection cannot do yet.
body:
  - type: textarea
    attributes:
      label: What you want to do
      description: The operation, and how you would like to write it in a task or an inventory.
    validations:
      required: true
  - type: textarea
    attributes:
      label: How it is done today
      description: The commands of ovn-nbctl, ovs-vsctl or lxc, if there are any.
    validations:
      required: true
