# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - The roles know the packages, services and files of RHEL and its children, Fedora and openSUSE, and each name can be overridden. With
    C(ovn_manage_packages), C(ovn_manage_services) and C(ovn_ovs_connection), hosts that others have set up are chassis, too.
