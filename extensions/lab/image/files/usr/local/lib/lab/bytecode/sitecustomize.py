# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Python compiles what it imports from a zip file each time, which is most of what a module of Ansible costs. Here it does so once."""

from __future__ import annotations

import _imp
import atexit
import gc
import marshal
import os
import zipimport
from contextlib import suppress
from importlib.util import source_hash

FOLDER = "/var/cache/lab-bytecode"
compile_source = zipimport._compile_source


def compile_once(pathname, source, *more):
    kept = f"{FOLDER}/{source_hash(source).hex()}"
    with suppress(OSError), open(kept, "rb") as file:
        code = marshal.loads(file.read())
        _imp._fix_co_filename(code, pathname)
        return code
    code = compile_source(pathname, source, *more)
    with suppress(OSError):
        os.makedirs(FOLDER, exist_ok=True)
        with open(f"{kept}.{os.getpid()}", "wb") as file:
            marshal.dump(code, file)
        os.rename(file.name, kept)
    return code


zipimport._compile_source = compile_once
# Nor does it look for cycles in a process that lives for a second.
gc.disable()
atexit.register(gc.freeze)
