# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - In AWX jobs, long summaries, diffs, reports and errors are printed as several events, because AWX truncates each event to 1,024 characters.
    The summary begins with deletions and restarts.
  - awx playbook - an inventory file that cannot be parsed fails the synchronization, instead of making jobs delete its resources. Run the
    playbook again to update an existing inventory source.
  - awx playbook - credentials that were attached by hand stay attached, unless ``ovn_awx_credentials_exclusive`` is true.
  - awx playbook - warn if another inventory repository replaces that of the existing site.
  - AWX jobs warn about ``ovn_*`` variables of the group ``all``, which AWX keeps after they are deleted from the repository. The example
    inventory uses the parent group ``ovn``.
  - The execution environment can be built from a release tarball.
minor_changes:
  - awx playbook - add ``ovn_awx_name`` for several sites in one AWX, ``ovn_awx_confirm_teardown``, ``ovn_awx_inventory_branch``,
    ``ovn_awx_playbooks_credential``, ``ovn_awx_registry_credential``, ``ovn_awx_approval_timeout``, ``ovn_awx_skip_empty_approval`` and
    ``ovn_awx_workflow_survey``. The workflow prompts for a limit and tags.
  - teardown playbook - with ``ovn_teardown_confirm=false``, it runs only in check mode.
  - The execution environment enables pipelining. For hosts whose sudo has ``requiretty``, set ``ansible_pipelining=false``.
security_fixes:
  - awx playbook - ``ovn_awx_playbooks_url`` no longer defaults to a GitHub repository that the project does not own. Without the variable,
    an existing AWX project keeps its URL, unless it is that former default.
