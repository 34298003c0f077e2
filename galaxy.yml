# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
namespace: overlay
name: ovn
version: 3.0.0-dev
readme: README.md
authors:
  - overlay.ovn contributors
description: Deploy OVN on Linux hosts and manage overlay networks with DHCP, NAT, ACLs and load balancers for containers and VMs.
license:
  - GPL-3.0-or-later
tags:
  - networking
  - infrastructure
  - linux
  - ovn
  - openvswitch
  - ovs
  - overlay
  - sdn
  - geneve
  - lxd
  - incus
  - bgp
  - ipsec
dependencies: {}
# Placeholders in a reserved domain. Replace them before publishing.
repository: https://git.example/overlay.ovn
issues: https://git.example/overlay.ovn/issues
build_ignore:
  - .ansible
  - .cache
  - .ci
  - .config
  - .git
  - .editorconfig
  - .github
  - .gitignore
  - .pre-commit-config.yaml
  - .python-version
  - .git-blame-ignore-revs
  - .ruff-unformatted.toml
  - .venv
  - .ansible-lint
  - .yamllint
  - "*.tar.gz"
  - "*.egg-info"
  - "__pycache__"
  - .pytest_cache
  - .mypy_cache
  - Makefile
  - molecule
  - requirements-dev.txt
  - mypy.ini
  - ruff.toml
  # All but tests/sanity and tests/config.yml, which Galaxy reads.
  - "tests/*.py"
  - tests/browser
  - tests/controller
  - tests/cores
  - tests/kernel
  - tests/oracle
  - tests/output
  - tests/scenario
  - tests/support
  - tests/tools
  - tests/unit
