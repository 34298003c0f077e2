# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Allow SSH logins for a non-root user with sudo
  ansible.builtin.import_playbook: ../lab/ssh.yml

- name: Set up the upstream router, which has no route to the private subnets
  hosts: outside
  gather_facts: false
  tasks:
    - name: Serve DNS and router advertisements
      ansible.builtin.shell: |
        set -e
        apt-get -qy install --no-install-recommends dnsmasq-base
        sysctl -w net.ipv6.conf.all.forwarding=1
        ip address replace fd42:18::1/64 dev eth0 nodad
        systemctl is-active upstream || systemd-run --unit=upstream dnsmasq --keep-in-foreground --no-resolv --local=/example.com/ \
          --host-record=www.example.com,198.18.1.1,fd42:18:1::1 --enable-ra --dhcp-range=fd42:18::,ra-only
      changed_when: true

- name: Set up a typical server with one interface
  hosts: host1
  gather_facts: false
  tasks:
    # The lab masks systemd-sysctl.service, so this unit applies the per-interface settings, which do not affect the lab's machine.
    - name: Configure the only interface at every boot
      ansible.builtin.copy:
        dest: /etc/systemd/system/lab-network.service.d/
        src: single-interface.conf
        mode: "0644"

    - name: Apply the network configuration and install systemd-resolved
      ansible.builtin.shell: |
        set -e
        rm /etc/systemd/system/ovs-vswitchd.service.wants/lab-underlay.service
        systemctl daemon-reload
        systemctl restart lab-network
        apt-get -qy install --no-install-recommends systemd-resolved libnss-resolve
        printf '[Resolve]\nDNS=198.18.0.1\nFallbackDNS=\n' > /etc/systemd/resolved.conf
        ln -sf /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
        systemctl restart systemd-resolved
      changed_when: true
