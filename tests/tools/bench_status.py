# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure the steps of the status playbook in one process, without Ansible's cost per task and with simulated module results."""

import resource
import time

from ansible.plugins.loader import init_plugin_loader

SIZES = (100, 1000)


def main() -> None:
    init_plugin_loader()
    from ..support.status import InspectedSite

    seconds = []
    for hosts in SIZES:
        site, started = InspectedSite(hosts, 10 * hosts, 21), time.process_time()
        assert site.status()["status"] == "ok"
        seconds.append(time.process_time() - started)
        memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
        print(
            f"status of {hosts} hosts and {10 * hosts} instances: {len(site.frames) // 2} pairs, {seconds[-1]:.1f} s of CPU, {memory:.0f} MB"
        )
    print(f"ratio {seconds[1] / seconds[0]:.1f}; the targets are a ratio of 12 and 300 MB")


if __name__ == "__main__":
    main()
