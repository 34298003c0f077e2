# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The checks of "make lint" that take seconds. Once: make setup, and pre-commit install.
repos:
  - repo: local
    hooks:
      - id: ruff
        name: ruff
        entry: tests/tools/python-check ruff
        language: system
        types: [python]
        pass_filenames: false
      - id: ruff-format
        name: ruff format
        entry: tests/tools/python-check format
        language: system
        types: [python]
      - id: mypy
        name: mypy
        entry: tests/tools/python-check mypy
        language: system
        types: [python]
        pass_filenames: false
