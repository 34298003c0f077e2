# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The validity period of a CA cannot change."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.pki import authority

pytestmark = pytest.mark.once


def test_another_period_for_an_existing_ca_is_reported(tmp_path):
    params = {**{name: spec.get("default") for name, spec in authority.ARGUMENTS.items()}, "name": "ca", "folder": str(tmp_path)}
    results = [authority.run_pki_authority({**params, "valid_days": days}, False) for days in (30, 30, authority.DEFAULT_DAYS, 60)]
    assert [(each["changed"], "warnings" in each) for each in results] == [(True, False), (False, False), (False, False), (False, True)]
