# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Both backends of a load balancer on a host's address answer from outside. test_scenario.py copies this file into the scenario."""

import time

import testinfra


def test_both_backends_answer():
    for name in ("c1", "c2"):
        serve = (
            f"mkdir /tmp/{name} && cd /tmp/{name} && echo {name} > index.html && (timeout 300 python3 -m http.server 80 >/dev/null 2>&1 &)"
        )
        testinfra.get_host(f"ansible://{name}").check_output(serve)
    router, answers, deadline = testinfra.get_host("ansible://lab_router"), set(), time.monotonic() + 120
    while answers != {"c1", "c2"}:
        assert time.monotonic() < deadline, answers
        answers.update(router.run("curl --silent --max-time 5 http://198.18.0.21:8080/").stdout.split())
