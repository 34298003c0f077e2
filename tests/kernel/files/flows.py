# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One end of many long-lived connections. It reads a JSON command from each line of its input, and prints a JSON reply.

    flows.py ADDRESS...   listen on these addresses

One end of a flow is its speaker. The other end sends nothing but the answer to a check, so that it cannot repair a lost NAT entry.
"""

import json
import selectors
import socket
import sys
import time
from contextlib import suppress

PORT, INTERVAL = 7000, 0.5
selector, flows, answered = selectors.DefaultSelector(), {}, set()


class Flow:
    """The name has the form PATH/PROTOCOL/SPEAKER/ACTIVITY/NUMBER."""

    def __init__(self, name, side, send):
        self.name, self._send = name, send
        self.speaks, self.streams = name.split("/")[2] == side, name.split("/")[3] == "busy"
        flows[name] = self

    def send(self, data):
        with suppress(OSError):
            self._send(data)

    def receive(self, data):
        if b"?" in data:
            self.send(b"!")
        if b"!" in data:
            answered.add(self.name)


def watch(connection, flow=None):
    def read():
        nonlocal flow
        try:
            data = connection.recv(4096)
        except OSError:
            data = b""
        if not data and connection.type == socket.SOCK_STREAM:
            selector.unregister(connection)
        elif flow:
            flow.receive(data)
        else:
            flow = Flow(data.decode().split()[0], "server", connection.sendall)

    connection.settimeout(30)
    selector.register(connection, selectors.EVENT_READ, read)


def listen(address):
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    tcp, udp, peers = socket.create_server((address, PORT), family=family), socket.socket(family, socket.SOCK_DGRAM), {}
    udp.bind((address, PORT))

    def receive():
        data, peer = udp.recvfrom(4096)
        if b"/" in data:
            peers[peer] = Flow(data.decode().split()[0], "server", lambda reply: udp.sendto(reply, peer))
        elif peer in peers:
            peers[peer].receive(data)

    selector.register(tcp, selectors.EVENT_READ, lambda: watch(tcp.accept()[0]))
    selector.register(udp, selectors.EVENT_READ, receive)


def connect(name, address, port=0):
    """Return whether the connection was established."""
    connection = socket.socket(
        socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM if "/udp/" in name else socket.SOCK_STREAM
    )
    connection.settimeout(10)
    try:
        connection.bind(("", port))
        connection.connect((address, PORT))
        connection.send(f"{name} ".encode())
    except OSError:
        return False
    watch(connection, Flow(name, "client", connection.sendall))
    return True


def check():
    for flow in flows.values():
        if flow.speaks and flow.name not in answered:
            flow.send(b"?")
    return sorted(answered)


def transfer(size):
    """Let each speaker of an idle flow send this many bytes."""
    for flow in flows.values():
        if flow.speaks and not flow.streams:
            flow.send(b"." * size)


def command():
    if not (line := sys.stdin.readline()):
        sys.exit()
    name, *arguments = json.loads(line)
    print(json.dumps({"connect": connect, "check": check, "reset": answered.clear, "transfer": transfer}[name](*arguments)), flush=True)


for each in sys.argv[1:]:
    listen(each)
selector.register(sys.stdin, selectors.EVENT_READ, command)
due = 0
while True:
    for key, _events in selector.select(INTERVAL):
        key.data()
    if time.monotonic() > due:
        due = time.monotonic() + INTERVAL
        for each in flows.values():
            if each.speaks and each.streams:
                each.send(b".")
