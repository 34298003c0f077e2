# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Request a page five times per second until the input ends. Then print the page or the error of each request.

request_stream.py URL
"""

import select
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPException
from urllib.request import ProxyHandler, build_opener

INTERVAL, TIMEOUT = 0.2, 10


def request():
    started = time.strftime("%X")
    try:
        with build_opener(ProxyHandler({})).open(sys.argv[1], timeout=TIMEOUT) as reply:
            return reply.read().decode().strip()
    except (OSError, HTTPException) as exc:
        return f"{started}: {exc!r}"


requests = []
with ThreadPoolExecutor(int(TIMEOUT / INTERVAL)) as pool:
    while not select.select([sys.stdin], [], [], INTERVAL)[0]:
        requests.append(pool.submit(request))
for each in requests:
    print(each.result())
