# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write a Sphinx inventory of our links to Ansible's documentation, so that builds need no network.

docsite_links FILE
"""

from __future__ import annotations

import sys
import zlib
from pathlib import Path

HEAD = b"# Sphinx inventory version 2\n# Project: Ansible\n# Version: \n# The remainder of this file is compressed using zlib.\n"
LINKS = b"""\
action_plugins std:label -1 plugins/action.html action plugins
ansible_collections.ansible.builtin.debug_module std:label -1 collections/ansible/builtin/debug_module.html ansible.builtin.debug
ansible_configuration_settings std:label -1 reference_appendices/config.html Ansible's settings
callback_plugins std:label -1 plugins/callback.html callback plugins
common_return_values std:label -1 reference_appendices/common_return_values.html common return values
ANSIBLE_CACHE_PLUGIN std:envvar 1 reference_appendices/config.html#envvar-$ -
ANSIBLE_CACHE_PLUGIN_CONNECTION std:envvar 1 reference_appendices/config.html#envvar-$ -
ANSIBLE_CACHE_PLUGIN_PREFIX std:envvar 1 reference_appendices/config.html#envvar-$ -
ANSIBLE_CACHE_PLUGIN_TIMEOUT std:envvar 1 reference_appendices/config.html#envvar-$ -
ANSIBLE_DISPLAY_SKIPPED_HOSTS std:envvar 1 reference_appendices/config.html#envvar-$ -
ANSIBLE_SHOW_CUSTOM_STATS std:envvar 1 reference_appendices/config.html#envvar-$ -
"""

if __name__ == "__main__":
    Path(sys.argv[1]).write_bytes(HEAD + zlib.compress(LINKS))
