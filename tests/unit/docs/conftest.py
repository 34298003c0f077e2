# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Share the fixtures of the module tests."""

from ..modules.conftest import bare_environment, own_sessions, run, run_action, run_both, run_module

__all__ = ["bare_environment", "own_sessions", "run", "run_action", "run_both", "run_module"]
