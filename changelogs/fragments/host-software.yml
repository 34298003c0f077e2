# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - upgrade playbook - also restart daemons that use a replaced library. With ``ovn_manage_packages=false``, it installs nothing.
  - Files that modules write on hosts are replaced atomically, are synced to disk and keep their SELinux labels.
bugfixes:
  - Package installations and library updates no longer restart Open vSwitch and OVN through needrestart. The roles install exemptions
    with the new ``host_integration`` module, and suspend needrestart while they install packages.
  - upgrade playbook - upgrade OVN and Open vSwitch packages that are on hold, and keep the holds.
  - networks - with ``sb_connection``, reject a change that chassis would ignore because a fail-safe upgrade or a rollback is unfinished.
    The ``site`` and ``instances`` playbooks reported success for such changes.
  - interconnect role - start the database servers outside the SELinux domain of Open vSwitch, which denies their ports and files.
  - bgp role - allow the daemon's files in AppArmor's ``bgpd`` profile, and disable ``frr.service`` if the role installed FRR.
  - teardown and decommission playbooks - stop deleted boot units, and delete the collection's empty files and directories.
