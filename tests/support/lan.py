# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A physical network between the uplink bridges of several chassis: a learning switch, and a router that answers ARP, NDP and pings."""

from __future__ import annotations

import select
import socket
import struct
import threading
import time
from contextlib import suppress
from ipaddress import ip_address

from ansible_collections.overlay.ovn.plugins.module_utils.health.packets import (
    ARP_REPLY,
    ARP_REQUEST,
    Request,
    _ip_packet,
    advertised,
    solicitation,
)

ROUTER = {4: "198.18.16.1", 6: "fd42:18:16::1"}
# Another host, so that its requests do not teach the logical routers the upstream router's MAC address.
CLIENT, CLIENT_MAC = {4: "198.18.16.2", 6: "fd42:18:16::2"}, 0x02000000FE02


class Lan:
    def __init__(self, gateways, stack):
        self.mac = bytes.fromhex("02000000fe01")
        # The chassis behind each MAC address, the MAC addresses and chassis that answered for each address, and the numbers of its echo replies.
        self.ports, self.answers, self.replies = {}, {}, {}
        self.cables, self.unplugged, self._lock, self._done = {}, set(), threading.Lock(), threading.Event()
        for each in gateways:
            each.vsctl(
                "--may-exist add-br br-ext",
                "set Bridge br-ext datapath_type=dummy",
                "--if-exists del-port outside",
                "add-port br-ext lan",
                f"set Interface lan type=dummy options:pstream=punix:{each.folder}/lan options:tx_pcap={each.folder}/lan.pcap",
                "set Open_vSwitch . external_ids:ovn-bridge-mappings=UPLINK:br-ext",
            )
            self.cables[each.name] = stack.enter_context(socket.socket(socket.AF_UNIX))
            self.cables[each.name].connect(f"{each.folder}/lan")
        thread = threading.Thread(target=self._run)
        thread.start()
        stack.callback(thread.join)
        stack.callback(self._done.set)

    def resolve(self, addresses, patience=3):
        """Return the answers to ARP and NDP, once all have arrived or `patience` rounds have brought no more."""
        self.answers, idle = {}, 0
        while (missing := [each for each in addresses if each not in self.answers]) and idle < patience:
            for batch in (missing[start : start + 25] for start in range(0, len(missing), 25)):
                for each in batch:
                    self.send(solicitation(CLIENT_MAC, each, CLIENT[ip_address(each).version]))
                deadline = time.monotonic() + 2
                while not all(each in self.answers for each in batch) and time.monotonic() < deadline:
                    time.sleep(0.02)
            idle = 0 if any(each in self.answers for each in missing) else idle + 1
        return dict(self.answers)

    def ping(self, address, mac, number):
        self.send(Request(ROUTER[4], address, number).frame(int.from_bytes(self.mac, "big"), int(mac.replace(":", ""), 16)))

    def replace_router(self):
        """Change the router's MAC address, and announce it."""
        self.mac = bytes.fromhex("02000000fe99")
        self.send(solicitation(int.from_bytes(self.mac, "big"), ROUTER[4], ROUTER[4]))
        self.send(bytes.fromhex("333300000001") + self.mac + self._advertisement("ff02::1"))

    def send(self, frame, origin=None):
        known = self.ports.get(frame[:6].hex(":"))
        for name in ({known} if known else self.cables.keys()) - {origin, *self.unplugged}:
            with self._lock, suppress(BlockingIOError):
                self.cables[name].send(struct.pack("!H", len(frame)) + frame, socket.MSG_DONTWAIT)

    def _run(self):
        names = {cable: name for name, cable in self.cables.items()}
        while not self._done.is_set():
            for cable in select.select(list(names), [], [], 0.1)[0]:
                frame = cable.recv(int.from_bytes(cable.recv(2, socket.MSG_WAITALL), "big"), socket.MSG_WAITALL)
                if names[cable] not in self.unplugged:
                    self._receive(frame, names[cable])

    def _receive(self, frame, origin):
        self.ports[frame[6:12].hex(":")] = origin
        if frame[:6] == CLIENT_MAC.to_bytes(6, "big"):
            if answer := advertised(frame):
                self.answers.setdefault(answer[0], set()).add((answer[1], origin))
            return
        if frame[:6] != self.mac:
            self.send(frame, origin)
        if (frame[0] & 1 or frame[:6] == self.mac) and (reply := self._reply(frame)):
            self.send(frame[6:12] + self.mac + reply)

    def _reply(self, frame):
        four, six = (ip_address(each).packed for each in ROUTER.values())
        if frame[12:22] == ARP_REQUEST and frame[38:42] == four:
            return ARP_REPLY + self.mac + four + frame[22:32]
        if frame[12:14] == b"\x08\x00" and frame[23] == 1 and frame[30:34] == four:
            sender = str(ip_address(frame[26:30]))
            if frame[34] == 8:
                return _ip_packet(ROUTER[4], sender, 1, bytes(2), frame[38:])
            self.replies.setdefault(sender, []).append(int.from_bytes(frame[38:42], "big"))
        if frame[12:14] == b"\x86\xdd" and frame[20] == 58:
            sender = str(ip_address(frame[22:38]))
            if frame[54] == 135 and frame[62:78] == six:
                return self._advertisement(sender)
            if frame[54] == 128 and frame[38:54] == six:
                return _ip_packet(ROUTER[6], sender, 58, bytes([129, 0]), frame[58:])
        return None

    def _advertisement(self, receiver):
        return _ip_packet(ROUTER[6], receiver, 58, bytes([136, 0]), b"\xa0\0\0\0" + ip_address(ROUTER[6]).packed + b"\x02\x01" + self.mac)
