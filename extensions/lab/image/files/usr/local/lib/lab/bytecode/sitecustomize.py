# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Cache the bytecode of the temporary files that Ansible modules import. Compiling them takes most of the time of a task."""

from __future__ import annotations

import _imp
import atexit
import gc
import marshal
import os
import zipimport
from contextlib import suppress
from functools import partial
from importlib.machinery import SourceFileLoader
from importlib.util import source_hash

FOLDER = "/var/cache/lab-bytecode"
source_to_code = SourceFileLoader.source_to_code


def compile_once(compile_source, pathname, source, *more):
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


def unpacked_source_to_code(loader, source, pathname, *more, **options):
    def compile_source(*unused):
        return source_to_code(loader, source, pathname, *more, **options)

    return compile_once(compile_source, pathname, source) if "/ansible_overlay.ovn_" in str(pathname) else compile_source()


zipimport._compile_source = partial(compile_once, zipimport._compile_source)
SourceFileLoader.source_to_code = unpacked_source_to_code
# Nor does it look for cycles in a process that lives for a second.
gc.disable()
atexit.register(gc.freeze)
