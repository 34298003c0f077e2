# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Make Ansible start faster in tests. Python imports this file if its directory is in PYTHONPATH.

Ansible compiles the collection again in each run, and each module compiles its temporary files. This cache is keyed by the source text, so
it cannot be out of date. Benchmarks do not use it, because users do not have it.
"""

import builtins
import gc
import marshal
from contextlib import suppress
from importlib.util import source_hash
from io import FileIO
from os import getpid, makedirs, path, rename  # bound now, because tests replace some of them
from types import CodeType

CACHE = path.join(path.dirname(__file__), "__pycache__", "ansible")
uncached_compile = builtins.compile


def with_filename(code: CodeType, filename: str) -> CodeType:
    if code.co_filename == filename:
        return code
    constants = tuple(with_filename(each, filename) if isinstance(each, CodeType) else each for each in code.co_consts)
    return code.replace(co_filename=filename, co_consts=constants)


def cached_compile(source, filename, mode, flags=0, dont_inherit=False, optimize=-1, **options):
    """Behave like compile(), and cache the calls with which importers compile Ansible's files."""
    arguments = source, filename, mode, flags, dont_inherit, optimize
    is_import = isinstance(source, bytes) and arguments[2:] == ("exec", 0, True, -1)
    if not is_import or "ansible" not in str(filename):
        return uncached_compile(*arguments, **options)
    entry = path.join(CACHE, source_hash(source).hex())
    with suppress(OSError, EOFError), FileIO(entry) as file:
        return with_filename(marshal.loads(file.read()), str(filename))
    code = uncached_compile(*arguments, **options)
    with suppress(OSError):
        makedirs(CACHE, exist_ok=True)
        with FileIO(f"{entry}.{getpid()}", "w") as file:
            marshal.dump(code, file)
        rename(file.name, entry)
    return code


builtins.compile = cached_compile
# Imports create many objects but no garbage. In a forked worker, each collection also copies the pages of the parent.
gc.set_threshold(100_000)
