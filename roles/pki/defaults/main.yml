# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.

# The variables below stay undefined, because the roles or modules distinguish "not set" from a value. Effective defaults:
# ovn_pki_certificate_days: until the CA expires
# ovn_rotate: certificates  # only for the rotate entry point

# The variables below stay undefined, so that the defaults of a wrapper role apply. Effective defaults:
# ovn_pki_names: []
