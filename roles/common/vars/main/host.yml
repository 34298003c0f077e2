# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What things are called on this host: what the inventory says, else the file of its distribution here.
__common_distributions:
  Debian: "{{ __common_debian }}"
  RedHat: "{{ __common_redhat }}"
  Fedora: "{{ __common_redhat | combine(__common_fedora) }}"
  Suse: "{{ __common_redhat | combine(__common_suse) }}"
__common_distribution: >-
  {{ ovn_distribution | default('Fedora' if ansible_facts['distribution'] | default('') == 'Fedora' else ansible_facts['os_family'])
     | default('Debian') }}
__common_known: "{{ __common_distributions[__common_distribution] | default(__common_debian) }}"

__common_manages_packages: "{{ ovn_manage_packages | default(true) | overlay.ovn._bool('ovn_manage_packages') }}"
__common_manages_services: "{{ ovn_manage_services | default(true) | overlay.ovn._bool('ovn_manage_services') }}"
# RHEL hosts that already have the ovn25.03 packages keep them: RDO's wrapper packages could select another release.
__common_central_packages: >-
  {{ ovn_central_packages | default(['ovn25.03-central', 'python3-ovsdbapp']
       if 'ovn25.03-central' in ansible_facts.ovn_installed_packages | default([]) else __common_known.central_packages) }}
__common_chassis_packages: >-
  {{ ovn_chassis_packages | default(['ovn25.03-host', 'python3-ovsdbapp', 'python3-pyroute2']
       if 'ovn25.03-host' in ansible_facts.ovn_installed_packages | default([]) else __common_known.chassis_packages) }}
__common_ovs_service: "{{ ovn_ovs_service | default(__common_known.ovs_service) }}"
# The one that is enabled, then the daemon's own. On Debian they are two.
__common_controller_services: >-
  {{ [ovn_controller_service] if ovn_controller_service is defined else [__common_known.controller_service, 'ovn-controller'] | unique }}
__common_service_user: "{{ ovn_service_user | default(__common_known.service_user) }}"

# What nobody has looked for, and what others install, is taken to be there.
__common_looked_for: "{{ __common_manages_packages and 'ovn_installed_packages' in ansible_facts }}"
__common_installed: "{{ ansible_facts.ovn_installed_packages }}"
__common_central_lacks: "{{ __common_looked_for and __common_central_packages[0] not in __common_installed }}"
__common_chassis_lacks: "{{ __common_looked_for and __common_chassis_packages[0] not in __common_installed }}"
__common_libraries_lack: >-
  {{ __common_looked_for
     and __common_chassis_packages | select('match', 'python3-') | reject('in', __common_installed) | length > 0 }}
