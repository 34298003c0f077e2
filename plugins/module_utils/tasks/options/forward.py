# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a document says of a forward, and of every listener."""

from __future__ import annotations

from ...arguments import merge
from ...network.listener.vips import PROTOCOLS
from .common import TEXT, TEXTS

LISTEN_OPTIONS = {
    "network": {"type": "str", "required": True},
    "listen_address": {"type": "str", "required": True},
    "host": TEXT,
    "dns_names": TEXTS,
    "volatile_listen_address": TEXT,
    "description": TEXT,
    "user": {"type": "dict"},
}
PORT_OPTIONS = {
    "protocol": {"type": "str", "choices": list(PROTOCOLS), "required": True},
    "listen_port": {"type": "list", "elements": "str", "required": True},
    "description": TEXT,
}
TARGET_OPTIONS = {"target_address": TEXT, "target_instance": TEXT, "target_device": TEXT}
OPTIONS = merge(LISTEN_OPTIONS, TARGET_OPTIONS, {
    "ports": {"type": "list", "elements": "dict", "options": merge(PORT_OPTIONS, TARGET_OPTIONS, {
        "target_port": TEXTS,
    })},
})
