# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A task file that a host selects can import others. ansible-core 2.16 then evaluates the selection again, without the host."""

from ..unit.features import test_roles
from ..unit.features.test_roles import ENCRYPTED, VERIFIED, ipsec_steps, membership, play, role

cloud = test_roles.cloud


def test_ipsec_can_be_disabled(cloud):
    answers = {**membership(ENCRYPTED), "ansible.builtin.setup": VERIFIED}
    run = play(cloud, "ovn_chassis", [{"ansible.builtin.setup": {}}, role("ipsec")], answers, ovn_ipsec=False)
    assert (run.status, ipsec_steps(run)) == (0, ["prepared", False, "absent"]), run.text
