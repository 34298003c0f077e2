# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The page of host changes covers every feature. The standalone and guides scenarios compare it with deployed hosts."""

from __future__ import annotations

import re

from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.feature_classes import FEATURES

from ...support.guides import GUIDES


def test_each_feature_has_a_section():
    assert set(re.findall(r"overlay\.ovn\.(\w+)#role", (GUIDES / "guide_host_changes.rst").read_text())) == set(FEATURES)
