# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Print the CPU time of each task in a log of the scale callback. bench-first-run replaces the shell that ran the playbook with this."""

import json
import os
import sys
from pathlib import Path

if __name__ == "__main__":
    tasks = [each for each in map(json.loads, Path(sys.argv[1]).read_text(encoding="utf-8").splitlines()) if each["hosts"]]
    for task in tasks:
        print(f"{task['cpu']:7.2f} s  {task['task'].removeprefix('overlay.ovn.')[:100]}")
    print(
        f"{os.times().children_user + os.times().children_system:7.2f} s of CPU in total, including the start of Ansible; {len(tasks)} tasks"
    )
