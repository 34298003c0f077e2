# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clients that send constant requests and slow downloads to load balancers, or keep one connection open."""

from collections import Counter
from contextlib import contextmanager

from lab import comes_true, host

LINES = 8
CHECKS = {
    "request": "curl -sfm 5 http://{address}/ >/dev/null",
    "download": f'[ "$(curl -sfm 30 http://{{address}}/download | tail -n 1)" = {LINES} ]',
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


@contextmanager
def keepalive_client(name, address):
    """Yield a list, which afterwards has the server and the number of new connections of each request. curl reuses its connection."""
    answers, log = [], "/run/keepalive.log"
    curl = f"curl -sS --no-buffer --fail --rate 1/s -w '%{{stderr}}%{{num_connects}}\\n' 'http://{address}/?[1-{LIFETIME}]'"
    host(name).check_output("systemd-run --unit=keepalive --collect sh -c %s", f"exec {curl} > {log} 2>&1")
    try:
        assert comes_true(lambda: host(name).run(f"grep -qx 0 {log}").rc == 0)
        yield answers
    finally:
        host(name).check_output("systemctl stop keepalive")
    lines = host(name).check_output(f"cat {log}").splitlines()
    answers += zip(lines[::2], lines[1::2])
