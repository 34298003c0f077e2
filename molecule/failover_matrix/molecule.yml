# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts of molecule/inventory. The tests deploy the site, and grow it through the layouts.
# Failures of power, cables and daemons in each layout give the table in guide_failover.rst.
# test_cables.py pulls each cable under inbound traffic to quiet networks. MATRIX_PULLS sets the repetitions of its race (default: 6).
# On Debian 12, it ignores an event during which the userspace datapath of Open vSwitch 3.1.0 aborts in conn_update_state().
# Select cases with PYTEST_ADDOPTS, as in PYTEST_ADDOPTS="-k 'test_cables and three_gateways and host2'".
scenario:
  test_sequence: [prepare, verify]
