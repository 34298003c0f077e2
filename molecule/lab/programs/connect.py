# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Open ten TCP connections per second, and print the start time and the answer of each: connect.py ADDRESS PORT"""

import socket
import sys
import threading
import time

# Shorter than the first retransmission, which could reach another backend.
TIMEOUT = 0.9


def connect() -> None:
    started = time.time()
    try:
        with socket.create_connection((sys.argv[1], int(sys.argv[2])), TIMEOUT) as connection:
            answer = connection.recv(100).decode().partition(" ")[0]
    except OSError:
        answer = ""
    sys.stdout.write(f"{started} {answer or 'failed'}\n")
    sys.stdout.flush()


while True:
    threading.Thread(target=connect).start()
    time.sleep(0.1)
