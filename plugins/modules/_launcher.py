#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _launcher
short_description: (internal) Start a module of this collection from transferred source code
version_added: 0.2.0
description:
  - This module is internal to the collection and may change without notice. Do not use it in a task.
  - Ansible analyses hundreds of files to pack each module of the collection. Instead, the collection lets Ansible pack only this module,
    and passes the source code as an argument. Nothing remains on the host.
  - To let Ansible pack each module, set the variable C(ovn_module_launcher) to V(false).
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Run a module without the launcher
  overlay.ovn.chassis_info:
  vars:
    ovn_module_launcher: false
"""

RETURN = r"""#"""

import atexit
import base64
import gc
import io
import runpy
import sys
import tempfile
import zipfile
import zlib

# Ansible transfers only the files of ansible.module_utils that this file imports, directly or indirectly.
from ansible.module_utils import ansible_release, basic  # noqa: F401, pylint: disable=unused-import

PLUGINS = "ansible_collections.overlay.ovn.plugins"


def launch(name: str, archive: str) -> None:
    """Run the module `name` from the encoded zip archive that contains it and its imports."""
    # Imports create many objects but no garbage, and nothing needs to be collected when the process exits.
    gc.set_threshold(100_000)
    atexit.register(gc.freeze)
    sys.dont_write_bytecode = True
    with tempfile.TemporaryDirectory(prefix="ansible_overlay.ovn_") as directory:
        # Python would compile each file twice if it imported from the archive: https://github.com/python/cpython/issues/141276
        with zipfile.ZipFile(io.BytesIO(zlib.decompress(base64.b64decode(archive)))) as files:
            files.extractall(directory)
        sys.modules[PLUGINS].__path__ = [directory]
        sys.modules[f"{PLUGINS}.modules"].__path__ = [f"{directory}/modules"]
        runpy.run_module(f"{PLUGINS}.modules.{name}", run_name="__main__", alter_sys=True)


def main() -> None:
    if sources := (basic._load_params() or {}).get("_ovn_sources"):
        launch(**sources)
    basic.AnsibleModule({}).fail_json(msg="overlay.ovn._launcher is internal to the collection and cannot be used in a task.")


if __name__ == "__main__":
    main()
