# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The probes of the status playbook on the kernel datapath, through bonds, a VLAN and a Linux bridge."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

from conftest import HERE, comes_true, output


def status(folder: Path) -> tuple[str, list[dict]]:
    """Return the output, and the errors that are not consequences of others."""
    command = ["ansible-playbook", f"--inventory={HERE}/inventory", "overlay.ovn.status", "-v", f"-eovn_status_json={folder}/health.json"]
    text = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=500, check=False).stdout
    errors = [
        each
        for each in json.loads((folder / "health.json").read_text())["findings"]
        if each["severity"] != "warning" and not each["caused_by"]
    ]
    # The inventory gives the VLAN uplink a smaller MTU than its network has, to test that option.
    return text, [each for each in errors if not (each["id"] == "uplink-mtu" and "eth4.100" in each["message"])]


def test_every_router_reaches_its_gateway(tmp_path: Path) -> None:
    text, errors = status(tmp_path)
    assert (text.count("  answered"), errors) == (8, []), text
    assert "hard_timeout" not in output("host1", "ovs-ofctl dump-flows br-int")


def test_inbound_probes_reach_no_instance_while_clients_keep_datapath_flows_cached(tmp_path: Path) -> None:
    targets = {"host1": "e1", "host2": "e2"}
    client = "import socket, time\nwhile True: s = socket.socket(); s.settimeout(1); s.connect_ex(('198.18.13.20', 80)); time.sleep(0.2)"

    def received(host: str) -> str:
        return output(host, "cat /run/inbound || true")

    for host, netns in targets.items():
        capture = f"ip netns exec {netns} tcpdump -nl -i eth0 tcp"
        output(host, f"systemd-run --collect --unit=inbound-capture --property=StandardOutput=truncate:/run/inbound {capture}")
    output("host2", f'systemd-run --collect --unit=inbound-client ip netns exec outside python3 -c "{client}"')
    try:
        assert comes_true(lambda: all("Flags [S]" in received(host) for host in targets))
        text, errors = status(tmp_path)
        assert not any("192.0.0.8" in received(host) for host in targets)
    finally:
        output("host2", "systemctl stop inbound-client")
        for host in targets:
            output(host, "systemctl stop inbound-capture")
    assert not errors and len(re.findall(r"the router +passed", text)) == 2 and re.search(r"s switch +passed", text), text
    assert not any("192.0.0.8" in output(host, "ovs-ofctl dump-flows br-int") for host in targets)


def test_dead_paths_are_explained(tmp_path: Path) -> None:
    output("host1", "ovn-nbctl --wait=hv lr-policy-add overlay-net3-lr 900 ip4.dst==10.10.3.0/24 drop")
    output("host2", "ip -n outside address delete 198.18.4.1/24 dev uplink4")
    try:
        text, errors = status(tmp_path)
    finally:
        output("host1", "ovn-nbctl lr-policy-del overlay-net3-lr 900")
        output("host2", "ip -n outside address add 198.18.4.1/24 dev uplink4; ip -n outside route replace 10.10.4.0/24 via 198.18.4.100")
    assert [each["id"] for each in errors] == ["unmanaged-drop", "router-path"] and "net4 (IPv4)" in errors[1]["message"], text
    assert text.count("  answered") == 6
