# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What administrators add to a site, and the jobs that they run on it. Every release must keep them working."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Any

import controller
from lab import STATE, comes_true, host
from site_model import ROUTER, Model

COPIES = "/home/deploy/backups"
BACK_UP = "timeout 120 systemctl start overlay-ovn-backup.service"
DROP_IN = "/etc/systemd/system/overlay-ovn-backup.service.d/copy.conf"
ADD_DROP_IN = (
    f"mkdir -p {COPIES} $(dirname {DROP_IN}) && "
    f"printf '[Service]\\nExecStartPost=cp -a /var/backups/ovn/. {COPIES}/\\n' > {DROP_IN} && systemctl daemon-reload"
)
# This drop-in makes room for its command in the sandbox.
ADD_SANDBOX_DROP_IN = (
    f"mkdir -p $(dirname {DROP_IN}) && printf '%s\\n' [Service] 'ExecStartPost=chown -R deploy /var/backups/ovn' "
    f"CapabilityBoundingSet=CAP_CHOWN SystemCallFilter=@mount > {DROP_IN} && systemctl daemon-reload"
)
# The instance "client" sends its outside traffic to a3, which stands for a VPN gateway that does not forward pings.
VPN_ROUTE = "128.0.0.0/1 via 10.10.1.13"
EVACUATED = "host1"
VPN_PORT = {
    "network": "net4",
    "host": "host2",
    "listen_address": "198.18.0.12",
    "ports": [{"protocol": "udp", "listen_port": "1194", "target_address": "10.10.4.10"}],
}


def _instance(name: str, place: str, number: int, **options: Any) -> dict[str, Any]:
    return {"name": name, "host": place, "nics": [{"network": "net1", "netns": name, "ipv4_address": f"10.10.1.{number}", **options}]}


CLIENT, WORKER = _instance("client", "host3", 31), _instance("worker", EVACUATED, 32)
SHOP, DATABASE = _instance("shop", "host3", 33, user={"requested_by": "{{ inventory_hostname }}"}), _instance("db", "host3", 34)
# Each play, with the instances that it must attach after their restart.
PLAYS = {
    "evacuated-play": ({"hosts": EVACUATED}, [WORKER]),
    "templated-play": (
        {"hosts": "host2:host3", "vars": {"shops": [SHOP], "databases": [DATABASE], "ovn_instances": "{{ shops + databases }}"}},
        [SHOP, DATABASE],
    ),
}


@dataclass(frozen=True)
class AdaptedModel(Model):
    """A site with two more instances and a published port, which the model's traffic does not use."""

    def inventory(self) -> dict[str, Any]:
        inventory = super().inventory()
        inventory["all"]["vars"]["ovn_instances"] += [CLIENT, WORKER]
        if self.managed_bridge:
            inventory["all"]["vars"]["ovn_network_forwards"] += [VPN_PORT]
        return inventory


def restart_instances(*instances: dict[str, Any]) -> None:
    """Start the instances with new network namespaces, which have no interface."""
    for each in instances:
        host(each["host"]).check_output(f"systemctl restart instance@{each['name']}")


def _pings_outside(instance: dict[str, Any]) -> bool:
    return host(instance["host"]).run(f"ip netns exec {instance['name']} ping -nq -c1 -w2 {ROUTER}").rc == 0


def adapt(checkout: str) -> None:
    """Add backup drop-ins, restrict the outside traffic of an instance, and evacuate the standby gateway."""
    host("host2").check_output(ADD_DROP_IN)
    host("host3").check_output(ADD_SANDBOX_DROP_IN)
    controller.run("site", checkout=checkout)  # since 0.6.0, this adapts the sandbox to the drop-ins
    assert comes_true(lambda: _pings_outside(CLIENT), 60)
    host(CLIENT["host"]).check_output(f"ip -n client route add {VPN_ROUTE}")
    assert not _pings_outside(CLIENT)
    controller.run("evacuate", "-e", f"ovn_hosts={EVACUATED}", checkout=checkout)


def lift_restriction() -> None:
    host(CLIENT["host"]).check_output(f"ip -n client route delete {VPN_ROUTE}")


def run_jobs(checkout: str = "") -> dict[str, int]:
    """Run the scheduled backup and the users' plays. Return the exit status of each, and of the pings that follow a play."""
    statuses = {
        "backup": _back_up("host2", f"rm -rf {COPIES}/* && {BACK_UP} && ls {COPIES} | grep ."),
        "sandboxed-backup": _back_up("host3", BACK_UP),
    }
    for name, (play, instances) in PLAYS.items():
        file = STATE / f"{name}.yml"
        file.write_text(json.dumps([{**play, "roles": ["overlay.ovn.instance_nic"]}]))
        restart_instances(*instances)
        output = controller.run(str(file), may_fail=True, checkout=checkout)
        statuses[name], statuses[f"{name}-ping"] = output.rc, _ping_status(instances)
        if statuses[name] or statuses[f"{name}-ping"]:
            print(output.text[-2000:])
    return {**statuses, "stopped-play": _run_play_that_needs_no_controller(checkout)}


def _run_play_that_needs_no_controller(checkout: str) -> int:
    """On the stopped evacuated host, one NIC is still marked as up, one is disabled, and one is the link of a stopped instance."""
    idle = [
        _instance("disabled", EVACUATED, 35, enabled=False),
        {"name": "lxc", "host": EVACUATED, "nics": [{"network": "net1", "type": "link", "host_name": "lxc0"}]},
    ]
    play = {"hosts": EVACUATED, "gather_facts": False, "roles": ["overlay.ovn.instance_nic"]}
    use = {"ansible.builtin.assert": {"that": [f"ovn_attached_nics.{name}.eth0.hwaddr is string" for name in ("worker", "lxc")]}}
    create = {**play, "vars": {"ovn_instances": [WORKER, *idle]}, "tasks": [use]}
    delete = {**play, "vars": {"ovn_instances": [{**each, "state": "absent"} for each in idle]}}
    file = STATE / "stopped-play.yml"
    file.write_text(json.dumps([create, delete]))
    host(EVACUATED).check_output("systemctl stop ovn-controller")
    try:
        restart_instances(WORKER)
        output = controller.run(str(file), may_fail=True, checkout=checkout)
    finally:
        host(EVACUATED).check_output("systemctl restart ovn-controller")
    if output.rc:
        print(output.text[-2000:])
    return output.rc or _ping_status([WORKER])


def run_play_for_stopped_host(stop: str) -> tuple[int, bool]:
    """Stop the evacuated host's ovn-controller with a command. Return the exit status of its play, and whether that attached the NIC."""
    restart_instances(WORKER)
    # ovn_evacuate_nics=stop deletes the port too. It would otherwise stay marked as up, and the role would have nothing to wait for.
    find = "ovs-vsctl --bare --columns=name find Interface external_ids:iface-id=overlay-net1-instance-worker-eth0"
    host(EVACUATED).check_output(f"ovs-vsctl del-port $({find})")
    host(EVACUATED).check_output(stop)
    try:
        status = controller.run(str(STATE / "evacuated-play.yml"), may_fail=True).rc
        return status, host(EVACUATED).run(f"ip -n {WORKER['name']} link show eth0").rc == 0
    finally:
        host(EVACUATED).check_output("systemctl restart ovn-controller")


def _back_up(name: str, command: str) -> int:
    """Leave no failed unit and no pending retry behind, because they would fail the later checks too."""
    central = host(name)
    result = central.run(command)
    if result.rc:
        print(central.run("journalctl --unit=overlay-ovn-backup --lines=8 --output=cat").stdout)
        central.run("systemctl stop overlay-ovn-backup.service; systemctl reset-failed overlay-ovn-backup.service")
    return result.rc


def _ping_status(instances: list[dict[str, Any]]) -> int:
    attached = all(host(each["host"]).run(f"ip -n {each['name']} link show eth0").rc == 0 for each in instances)
    return 0 if attached and comes_true(lambda: all(map(_pings_outside, instances)), 60) else 1
