# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    Molecule scenario - testinfra's commands no longer start Ansible, so they are faster and do not need ``ansible --tree``, which
    ansible-core 2.23 removes. Jinja expressions in them are no longer evaluated. To update a copy, replace ``tests/conftest.py`` and run
    ``molecule converge``. Copies from 0.7.0 work as before.
bugfixes:
  - >-
    Molecule scenario - with the new ``tests/conftest.py``, an ``ansible_connection`` in the ``host_vars`` or ``group_vars`` of pytest's
    working directory no longer leads tests to the controller or a real host. A host name that the lab lacks is no longer tried with SSH.
