# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Create features with the variables of a task or host."""

from __future__ import annotations

from ..runtime.feature_classes import FEATURES, feature_class
from ..settings.site import Site
from .feature import Feature


def feature(site: Site, name: str) -> Feature:
    """Return one feature with the variables of a task or host."""
    return feature_class(name)(site)


def features(site: Site) -> list[Feature]:
    """Return all features in the order of application."""
    return [feature(site, name) for name in FEATURES]
