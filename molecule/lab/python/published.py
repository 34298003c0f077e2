# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A published TCP and UDP port whose server answers with the client's address. Both labs use it."""

from __future__ import annotations

import shlex

FORWARD = {
    "network": "net1",
    "host": "host1",
    "listen_address": "198.18.0.11",
    "ports": [{"protocol": each, "listen_port": "80", "target_instance": "c1", "target_port": "8080"} for each in ("tcp", "udp")],
}
SERVER = """import socketserver, threading
def answer(request, client, server):
    request.recv(9); request.send(client[0].encode())
socketserver.TCPServer.allow_reuse_address = True
threading.Thread(target=socketserver.TCPServer(("", 8080), answer).serve_forever).start()
socketserver.UDPServer(("", 8080), lambda request, client, server: request[1].sendto(client[0].encode(), client)).serve_forever()"""
# The command that starts the server in the namespace c1, and the one that prints the answer for each protocol.
SERVE = f"systemd-run -qG -u published ip netns exec c1 python3 -c {shlex.quote(SERVER)}"
ASK = "timeout 5 bash -c 'for p in tcp udp; do exec 3<>/dev/$p/198.18.0.11/80; echo >&3; dd count=1 status=none <&3; echo; done' || true"
