# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - site playbook - verify before any change that apt, dnf or pip can find the missing packages, and print the command that enables the
    repository.
  - central and chassis roles - on the RHEL family, use the packages of the CentOS NFV SIG or Fast Datapath if RDO is not enabled. Hosts
    keep their installed release.
  - central and chassis roles - ``ovn_pypi_libraries`` installs ovsdbapp and pyroute2 from PyPI into a private directory.
bugfixes:
  - modules - restart with ``/usr/bin/python3`` if Ansible selected a Python that lacks the libraries, such as ``python3.12`` on RHEL 9.
  - roles - errors include the cause that a built-in module returned, such as the package that dnf could not find.
  - playbooks - later errors and the summary repeat why a host was unreachable, with the remedy for the password prompt of sudo-rs.
  - roles - warn if firewalld does not answer, instead of assuming that there is no firewall.
  - uplink - on a Docker host with a managed bridge, IPv4 forwarding is disabled again on the host ends of NICs after a reboot.
security_fixes:
  - roles - the suggested firewalld commands open ports only for the other OVN hosts. Earlier releases suggested ``--add-port``, which opens
    Geneve and the databases to the whole zone. If you ran that command, replace those ports with rules for your hosts.
