# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The AWX objects that playbooks/vars/awx.yml defines."""

from __future__ import annotations

import pytest

from .cloud import PLACE

yaml = pytest.importorskip("yaml")


class Loader(yaml.SafeLoader):
    """A YAML loader that accepts Ansible's !unsafe tag."""


Loader.add_constructor("!unsafe", yaml.SafeLoader.construct_yaml_str)
DATA = yaml.load((PLACE / "playbooks" / "vars" / "awx.yml").read_text(), Loader)
TEMPLATES = {each["playbook"]: each.get("survey", []) for each in DATA["ovn_awx_job_templates"]}
