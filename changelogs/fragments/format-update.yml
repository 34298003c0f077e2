# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    The networks get a new stored format. Run ``site --check`` first. It lists the traffic that changes on your site, and what to add to
    keep it. Then run ``site -e ovn_accept_format=8``. For module tasks, set the environment variable ``OVN_ACCEPT_FORMAT=8``. A takeover
    from LXD or Incus needs the same confirmation. Until the update, ``upgrade``, ``undo``, ``instances`` and tasks for single resources
    can ask for it too. Afterwards, earlier releases refuse to change the site.
  - >-
    ``ipv4_nat_routes``, ``ipv6_nat_routes`` - NAT on a managed bridge now covers the routes of NICs in every network, also in one that was
    created before 0.4.0 or taken over from LXD or Incus. To keep them untranslated, set the option to ``false`` before you run ``site``.
    ``import_lxd`` writes that value.
  - >-
    ``dns_ipv4_mapped`` - the roles now enable the option for every IPv4-only network with Docker or Podman containers, and disable it for
    other networks, also if the network already exists. To keep the current DNS answers, set the option before you run ``site``.
  - >-
    networks_info, drift playbook - until a network has the current format, manual changes to its rows are reported in ``format_updates``
    instead of ``drift``. Run ``site`` to update it.
minor_changes:
  - networks_info, status playbook - name the networks that still have the rules of an earlier release.
