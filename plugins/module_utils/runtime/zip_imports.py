# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shorten the start and the exit of a module process. Import this before the rest of the collection.

Ansible sends a module to its host as a zip file. Python compiles every file imported from a zip file twice, the first time only to find
its name (https://github.com/python/cpython/issues/141276), and compilation is most of the run time of a short task.
"""

from __future__ import annotations

import atexit
import gc
import zipimport
from functools import cache

# Only module processes load this file from a zip file, so the controller is never patched. The function is private: without it, tasks
# still work, but more slowly.
if isinstance(globals().get("__loader__"), zipimport.zipimporter) and hasattr(zipimport, "_get_module_code"):
    zipimport._get_module_code = cache(zipimport._get_module_code)
    # Imports create many objects but no garbage, and nothing needs to be collected when the process exits.
    gc.set_threshold(100_000)
    atexit.register(gc.freeze)
