# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clients that send constant requests and slow downloads to load balancers."""

from collections import Counter
from contextlib import contextmanager

from lab import comes_true, host

LINES = 8
# The server prints the download slowly, so that its end is not already in the socket buffers.
DOWNLOAD = f"#!/bin/sh\necho; for line in $(seq {LINES}); do echo $line; sleep 0.5; done\n"
CHECKS = {
    "request": "curl -sfm 5 http://{address}/ >/dev/null",
    "download": f'[ "$(curl -sfm 30 http://{{address}}/cgi-bin/download | tail -n 1)" = {LINES} ]',
}
RUNNING, RESULTS = "/run/clients.running", "/run/clients.results"
LIFETIME = 900


@contextmanager
def constant_load(clients, addresses):
    """Yield a counter, which afterwards has the results by client, kind and exit status. `clients` maps hosts to command prefixes."""
    results = Counter()
    for name, prefix in clients.items():
        host(name).check_output(f"touch {RUNNING}; rm -f {RESULTS}")
        for address in addresses:
            for kind, check in CHECKS.items():
                loop = f"while [ -e {RUNNING} ]; do {check.format(address=address)}; echo {kind} $? >> {RESULTS}; sleep 0.1; done"
                host(name).check_output(
                    f"setsid flock -s {RESULTS} {prefix} timeout {LIFETIME} sh -c %s </dev/null >/dev/null 2>&1 &", loop
                )
    try:
        yield results
    finally:
        for name in clients:
            host(name).check_output(f"rm {RUNNING}")
    for name in clients:
        assert comes_true(lambda name=name: host(name).run(f"flock -n {RESULTS} true").rc == 0)
        results.update((name, *line.split()) for line in host(name).check_output(f"cat {RESULTS}").splitlines())
