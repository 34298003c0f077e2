# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a document says of an ACL."""

from __future__ import annotations

from .common import NUMBER, TEXT, TEXTS

RULE = {
    "action": {"type": "str", "choices": ["allow", "allow-stateless", "reject", "drop"], "required": True},
    "state": {"type": "str", "choices": ["enabled", "disabled", "logged"], "default": "enabled"},
    "source": TEXTS,
    "destination": TEXTS,
    "protocol": {"type": "str", "choices": ["icmp4", "icmp6", "tcp", "udp", ""]},
    "source_port": TEXTS,
    "destination_port": TEXTS,
    "icmp_type": NUMBER,
    "icmp_code": NUMBER,
    "description": TEXT,
}
OPTIONS = {
    "name": {"type": "str", "required": True},
    "base_name": TEXT,
    "renamed_from": TEXT,
    "log_rate_limit": NUMBER,
    "flavor": {"type": "str", "choices": ["lxd", "incus"], "default": "lxd"},
    "description": TEXT,
    "ingress": {"type": "list", "elements": "dict", "options": RULE},
    "egress": {"type": "list", "elements": "dict", "options": RULE},
    "user": {"type": "dict"},
}
