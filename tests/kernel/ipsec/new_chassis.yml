# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A chassis that joins the site after encryption was enabled.
ovn_chassis:
  hosts:
    host3: {ansible_host: 198.18.255.13, ovn_encap_ip: 198.18.0.13}
