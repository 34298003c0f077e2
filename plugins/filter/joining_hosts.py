# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Internal filters for the checks that precede adding a host. Each filter is documented in a YAML file of the same name."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils import gateway_admission, required_ports
from ansible_collections.overlay.ovn.plugins.plugin_utils.untrusted import text_filters


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return text_filters({
            "_required_ports": required_ports.required_ports,
            "_tunnel_test_plan": gateway_admission.tunnel_test_plan,
            "_tunnel_test_verdict": gateway_admission.tunnel_test_verdict,
        })
