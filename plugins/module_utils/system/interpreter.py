# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Give a module process the libraries ovsdbapp and pyroute2.

Ansible discovers the newest Python of a host, but distributions package libraries only for the system Python.
"""

from __future__ import annotations

import os
import sys
from importlib.util import find_spec
from pathlib import Path

from .commands import command_output, run_attached

LIBRARIES = ("ovsdbapp", "pyroute2")
# The installation from PyPI, which only this collection's modules use.
PRIVATE_LIBRARIES = Path("/usr/local/lib/overlay-ovn/python")
SYSTEM_PYTHON = "/usr/bin/python3"
PROBE = "import sys, importlib.util as util; assert sys.version_info >= (3, 9); print('supported', *filter(util.find_spec, sys.argv[1:]))"
RUN_MODULE = "import runpy, sys; sys.path.insert(0, sys.argv.pop()); runpy.run_module(sys.argv.pop(), run_name='__main__', alter_sys=True)"


def use_private_libraries() -> None:
    """Prefer the installation from PyPI, if there is one. Mitogen runs many modules in one process."""
    if os.path.isdir(PRIVATE_LIBRARIES) and str(PRIVATE_LIBRARIES) not in sys.path:
        sys.path.insert(1, str(PRIVATE_LIBRARIES))


def system_libraries() -> set[str] | None:
    """Return which of the libraries the system Python has, or None if it is missing or too old."""
    words = command_output(SYSTEM_PYTHON, "-I", "-c", PROBE, *LIBRARIES).split()
    return set(words[1:]) if words else None


def needs_system_python() -> bool:
    """Return whether the system Python has all the libraries of the running one, and more."""
    if sys.prefix == sys.base_prefix and os.path.realpath(sys.executable) == os.path.realpath(SYSTEM_PYTHON):
        return False
    own = set(filter(find_spec, LIBRARIES))
    return own != set(LIBRARIES) and own < (system_libraries() or set())


def run_with_system_python(archive: str, module: str, arguments: bytes) -> int:
    """Run a module from Ansible's archive with the output of this process, and return its exit status.

    Ansible's respawn_module() blocks forever if the arguments exceed the capacity of a pipe, as those of the launcher do.
    """
    return run_attached(SYSTEM_PYTHON, "-I", "-c", RUN_MODULE, module, archive, stdin=arguments)
