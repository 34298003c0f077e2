# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Its connection has the rights of the name that its certificate had then.
- name: Reconnect ovn-controller with the new chassis name
  when: __chassis_registered.replaced | length > 0 and __common_host.manages_services
  block:
    - name: Stop ovn-controller without clearing its flows
      ansible.builtin.command:
        argv: [ovn-appctl, -t, ovn-controller, exit, --restart]
      changed_when: false

    - name: Restart ovn-controller
      overlay.ovn._builtin:
        module: systemd_service
        args:
          name: "{{ __common_host.controller_services | last }}.service"
          state: restarted

- name: Ask the user to restart ovn-controller manually
  ansible.builtin.debug:
    msg: Restart ovn-controller on {{ inventory_hostname }} now, so that it connects with the new chassis name. The playbook waits for it.
  when: __chassis_registered.replaced | length > 0 and not __common_host.manages_services

- name: Delete stale chassis records from the OVN databases
  overlay.ovn.chassis_removal:
    name: "{{ item }}"
    force: true
    settle: 0
    nb_connection: "{{ __common_db.central.admin.northbound }}"
    sb_connection: "{{ __common_db.central.admin.southbound }}"
  loop: "{{ __chassis_registered.stale }}"
  delegate_to: "{{ __common_db.central_host }}"
  environment: "{{ __common_db.admin_credentials }}"
  when: not __common_db.missing

- name: Wait until the chassis is registered
  overlay.ovn.chassis_info:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    sb_connection: "{{ __common_db.southbound }}"
    ca_cert: "{{ __chassis_settings.ssl.ca_cert }}"
    certificate: "{{ __chassis_settings.ssl.certificate }}"
    private_key: "{{ __chassis_settings.ssl.private_key }}"
    verify_host: "{{ ovn_verify_host | default(omit) }}"
  register: __chassis_again
  until: __chassis_again.registration.registered | default(false)
  retries: "{{ ovn_wait_timeout | default(60) }}"
  delay: 1
  when: not ansible_check_mode
