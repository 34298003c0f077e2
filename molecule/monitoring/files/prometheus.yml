# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
global:
  scrape_interval: 10s
  evaluation_interval: 10s
rule_files: [ovn.rules.yml]
scrape_configs:
  - job_name: ovn
    params:
      "collect[]": [textfile]
    static_configs:
      - targets: ["198.18.0.11:9100", "198.18.0.12:9100", "198.18.0.13:9100"]
