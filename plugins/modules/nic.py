#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: nic
short_description: Attach a container or virtual machine NIC to OVN on its host
version_added: 0.1.0
description:
  - Creates the network interface of a container or virtual machine and adds its host side to the integration bridge, where ovn-controller
    binds it to the logical switch port O(iface_id).
  - Create the logical switch port with M(overlay.ovn.network_nic), which returns the values that this module needs.
  - A container gets a veth pair. One end stays on the host, and the other is placed in the container's network namespace with the requested
    name, MAC address and MTU.
  - A virtual machine gets a persistent TAP device, which the hypervisor opens by name. A TAP device that is in use is never recreated to
    change its settings or name.
  - The host-side interface has IPv6 disabled and does not forward IPv4. The interface gets the transmit queue length of the integration
    bridge, and at least the bridge's MTU.
  - Stale ports with the same C(iface-id) on the host are removed. With O(state=absent), only ports created for the NIC are removed, and
    unmanaged ports are kept with a warning.
  - A restarted container has a new network namespace. Run the task again to recreate its veth pair.
  - O(state=absent) detaches the NIC from this host only. The logical switch port is kept and can be attached on another host.
  - To attach many NICs in one task, use M(overlay.ovn.nics).
requirements:
  - ovsdbapp (Python library), to wait until changes are applied
  - pyroute2 (Python library), 0.6.4 or later
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.state
  - overlay.ovn.open_vswitch
  - overlay.ovn.open_vswitch.owner
options:
  iface_id:
    description:
      - The name of the NIC's logical switch port in OVN.
    type: str
    required: true
  type:
    description:
      - The type of interface that connects the container or virtual machine to OVN.
      - V(veth) creates a veth pair for a container, with one end in the network namespace O(netns).
      - V(tap) creates the TAP device O(name) for a virtual machine. A systemd unit recreates the device at boot.
      - V(nested) uses a VLAN interface that you create inside the instance, on top of another NIC.
      - V(representor) attaches the host-side interface (representor) of an SR-IOV virtual function. This type is untested on real hardware.
      - V(link) attaches the host interface O(name), which a container manager such as LXC, Incus or systemd-nspawn creates.
    type: str
    choices: [veth, tap, nested, representor, link]
    default: veth
  name:
    description:
      - The name of the NIC's host-side interface. The default is C(ovn) followed by twelve hexadecimal digits derived from O(iface_id).
      - With O(type=representor), specify the name of the representor interface, or select it with O(parent) and O(vf).
    type: str
  netns:
    description:
      - The network namespace of the container. Required with O(state=present) and O(type=veth).
      - Specify an C(ip netns) name, a file path or a process ID, or identify the container in one of the following ways.
      - For Podman or Docker, use C(podman:NAME) or C(docker:NAME).
      - For LXC, LXD, Incus or systemd-nspawn, use the container name.
      - For containerd or CRI-O, use at least the first twelve characters of the container ID. IDs also work for Podman and Docker.
    type: str
  persistent:
    description:
      - Whether the NIC and its network namespace survive a reboot of the host. If V(true), the module creates the namespace O(netns) and a
        systemd unit that recreates the namespace and the NIC at boot. O(netns) must be an C(ip netns) name.
      - Containers that join the namespace, for example with C(podman run --network ns:/run/netns/NAME), keep the NIC across restarts.
      - O(state=absent) removes only the NIC. The namespace remains until the host reboots or you run C(ip netns delete).
    type: bool
    default: false
  guest_config:
    description:
      - The static IP configuration of the interface inside the network namespace. Requires O(type=veth) and implies O(persistent=true).
        M(overlay.ovn.network_nic) returns a suitable value.
      - If this option is omitted, the configuration that an earlier task applied is removed. A namespace that was created for this option
        is deleted with its last interface, unless a process still runs in it.
    type: dict
    suboptions:
      addresses:
        description:
          - The IP addresses of the interface, in CIDR notation.
        type: list
        elements: str
      routes:
        description:
          - The routes through the interface.
        type: list
        elements: dict
        suboptions:
          to:
            description:
              - The destination prefix of the route, such as V(0.0.0.0/0).
            type: str
            required: true
          via:
            description:
              - The next hop of the route. If omitted, the destination is on the link.
            type: str
      nameservers:
        description:
          - The DNS servers to write to C(/etc/netns/NAME/resolv.conf).
        type: list
        elements: str
      search:
        description:
          - The DNS search domains of the namespace.
        type: list
        elements: str
  container:
    description:
      - Reserves the NIC for a Docker or Podman container, which need not exist. The driver that the C(containers) role installs
        gives the container the NIC and its O(guest_config) at each start.
      - Requires O(hwaddr), and cannot be combined with O(netns).
    type: dict
    version_added: 0.2.0
    suboptions:
      runtime:
        description:
          - The runtime that starts the container.
        type: str
        choices: [docker, podman]
        required: true
      name:
        description:
          - The name or network alias of the container.
        type: str
        required: true
      network:
        description:
          - The name of the network in the container runtime.
        type: str
        required: true
      order:
        description:
          - The position among the container's NICs, from V(0) to V(2000). The first NIC that is not isolated has the default route.
        type: int
        default: 0
        version_added: 0.3.0
      isolated:
        description:
          - Whether the network has no uplink. Its router is then used only if the container has no default route.
        type: bool
        default: false
        version_added: 0.3.0
      compose_project:
        description:
          - The only Docker Compose project whose containers get the NIC.
        type: str
        version_added: 0.3.0
      pool:
        description:
          - The pool to which the NIC belongs. Containers then get the NIC by its address instead of by their name.
        type: str
        version_added: 0.3.0
      allow_published_ports:
        description:
          - Whether a Docker container in a pool may publish ports through Docker, which bypasses the NIC's ACLs.
        type: bool
        default: false
        version_added: 0.3.0
  guest_name:
    description:
      - The name of the interface inside the container's network namespace.
    type: str
    default: eth0
  hwaddr:
    description:
      - The MAC address of the interface inside the container. It should match the MAC address of the logical switch port.
      - For a virtual machine, set the MAC address in the hypervisor instead. The TAP device has a different MAC address.
    type: str
  mtu:
    description:
      - The MTU of the interface inside the container or virtual machine.
      - For a virtual machine, you must also pass the returned RV(host_mtu) to the hypervisor.
    type: int
  warn_if_missing:
    description:
      - With C(type=link), warn if the interface does not exist. Disable this for a virtual machine that may be running on another host.
    type: bool
    version_added: 0.4.0
    default: true
  require_unused:
    description:
      - With C(state=absent), fail instead of deleting a TAP device that a virtual machine has open.
    type: bool
    version_added: 0.2.0
    default: false
  multi_queue:
    description:
      - Whether to create a multiqueue TAP device. The hypervisor must use the same mode, which for QEMU means C(queues=N) with N greater
        than 1.
      - The queue mode cannot be changed while a virtual machine has the TAP device open.
    type: bool
    default: false
  user:
    description:
      - The name or UID of the user who may open the TAP device, in addition to root. By default the current owner is kept.
      - Changing the owner recreates the TAP device, which fails while a virtual machine has it open.
    type: str
  group:
    description:
      - The name or GID of the group whose members may open the TAP device. By default the current group is kept.
    type: str
  parent:
    description:
      - With O(type=representor), the physical interface that provides the SR-IOV virtual function O(vf).
    type: str
  vf:
    description:
      - With O(type=representor), the index of the SR-IOV virtual function.
    type: int
  integration_bridge:
    description:
      - The name of the OVN integration bridge, which must already exist.
    type: str
    default: br-int
  wait:
    description:
      - Whether to wait until ovn-controller has installed the NIC's flows, as indicated by C(ovn-installed) on the interface.
      - A logical switch port that is assigned to another chassis never comes up on this host.
    type: bool
    default: false
  wait_timeout:
    description:
      - With O(wait=true), the number of seconds to wait for ovn-controller to install the flows before the task fails.
    type: int
    default: 60
seealso:
  - module: overlay.ovn.nics
  - module: overlay.ovn.network_nic
  - module: overlay.ovn.chassis
notes:
  - If O(netns) is a plain container name or ID, the module finds the container through its cgroup, without contacting a daemon.
  - With O(type=nested), the module creates no host interface. It deletes any host interface that an earlier run created for the NIC.
  - With O(type=representor), the network adapter must be in switchdev mode, and you must pass the virtual function to the instance
    yourself.
  - With O(type=link), the interface is attached again each time the instance starts. With the userspace datapath, it is attached only the
    first time.
  - The host-side interface gets an MTU that is at least as large as both O(mtu) and the MTU of the integration bridge.
"""

EXAMPLES = r"""
- name: Create the logical switch port for instance c1
  overlay.ovn.network_nic:
    network: net1
    instance: c1
    configure_netns: true
  delegate_to: central1
  register: c1_eth0

- name: Create the network namespace c1 on its host, with an interface and addresses
  overlay.ovn.nic:
    iface_id: "{{ c1_eth0.lsp }}"
    netns: c1
    guest_name: eth0
    hwaddr: "{{ c1_eth0.hwaddr }}"
    mtu: "{{ c1_eth0.mtu }}"
    guest_config: "{{ c1_eth0.guest_config }}"

- name: Create a TAP device that the QEMU user can open
  overlay.ovn.nic:
    iface_id: overlay-net1-instance-vm1-eth0
    type: tap
    name: tap-vm1
    user: libvirt-qemu
    mtu: 1442

- name: Detach the NIC from the host
  overlay.ovn.nic:
    iface_id: "{{ c1_eth0.lsp }}"
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent shell commands for the change, such as C(ovs-vsctl) and C(ip). Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovs-vsctl \\", "  -- set Bridge 7d0c 'fail_mode=\"secure\"'"]
diff:
  description: The before and after values of each changed database row and host interface. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample: [{"before_header": "Bridge br-ex", "after_header": "Bridge br-ex", "before": {}, "after": {"name": "br-ex"}}]
plan:
  description:
    - Summary of the database rows and host interfaces that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In
      check mode, it shows what would change.
    - The key C(kinds) counts the changes for each type of object. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Bridge: {add: 1}}
    names: {add: ["Bridge br-ex"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Bridge br-ex)."
host_mtu:
  description:
    - The MTU to advertise to a virtual machine, for example in QEMU's C(host_mtu) device property. The value equals O(mtu) and can differ
      from the MTU of the TAP device.
  returned: success
  type: int
  sample: 1442
iface_id:
  description: The name of the NIC's logical switch port in OVN.
  returned: success
  type: str
  sample: overlay-net1-instance-c1-eth0
name:
  description: The name of the NIC's host-side interface.
  returned: success
  type: str
  sample: ovn0b1c2d3e4f5a
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.nics import NIC_ARGUMENTS, run_nic

TASK = Task(NIC_ARGUMENTS, run_nic)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
