# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure the planning steps of the site playbook in one process, without Ansible's cost per task and without modules."""

from __future__ import annotations

import resource
import time

from ansible.plugins.loader import init_plugin_loader

SIZES = (100, 1000)


def main() -> None:
    init_plugin_loader()
    from ..support.planning import ManagedSite

    seconds = []
    for hosts in SIZES:
        site, started = ManagedSite(hosts, 10 * hosts, 20), time.process_time()
        site.plan()
        seconds.append(time.process_time() - started)
        memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
        print(f"planning {hosts} hosts and {10 * hosts} instances: {seconds[-1]:.1f} s of CPU, {memory:.0f} MB")
    print(f"ratio {seconds[1] / seconds[0]:.1f}; the targets are a ratio of 12, 47 s and 300 MB")


if __name__ == "__main__":
    main()
