# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - site - with ``ovn_plan_verify``, a dry run fails if it finds changes.
  - awx - add the job template ``OVN validate``.
  - playbooks - warn in AWX if a fetched backup or another output file is written to the job's temporary directory.
  - networks - add ``prune.report_all``, which also returns ignored resources and those of other origins.
bugfixes:
  - drift - no longer fail because of resources that have another origin, such as ``ovn_extra`` or your own tasks, or because of resources
    and chassis in ``ovn_prune_ignore``. The report names what it did not compare. The ``drift_info`` module still compares all resources.
  - validate - accept ``ovn_extra`` as a YAML string, as ``site`` does.
  - status - no longer suggest decommissioning a chassis in ``ovn_prune_ignore``.
  - awx - no longer turn on a prompt for variables that an administrator turned off, unless the workflow needs it.
  - awx - the workflow verifies with a dry run of ``site`` that has the same limit and tags. The former verification failed after a correct
    partial run, and passed even if host settings differed.
breaking_changes:
  - awx - run the ``awx`` playbook again to update the workflow. It then no longer runs ``OVN drift``, so schedule that template to detect
    unmanaged rows.
