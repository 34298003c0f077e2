# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record whether the site exists and uses TLS."""

from __future__ import annotations

from collections.abc import Sequence

from ansible.utils.display import Display

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED

from ..cluster.site_detection import detect_site
from ..contract.step import Context, PlanError
from ..runtime import run_state
from ..summary import journal


def require_root(unprivileged: Sequence[str]) -> None:
    """Fail if tasks do not run as root on some hosts."""
    if unprivileged:
        raise PlanError(f"Root privileges are required on {', '.join(unprivileged)}. "
                        f"Run the playbook with --become (-b), or set ansible_become: true in the inventory. {UNTOUCHED}")


def record(context: Context) -> None:
    """Evaluate the `results` of cluster_info. The option `root` is true if the playbook needs root even without TLS."""
    site, root = context.site, context.options.get("root")
    site.db.detected = detected = detect_site(context.options["results"], site.db.new_site_tls)
    if (warning := detected.pop("warning")) and not any(each.is_set("ovn_tls") for each in (site.variables, site.hostvars[site.hosts.central[0]])):
        Display().warning(warning)
        journal.notice(warning)
    run_state.save(site.db.detection_key, detected)
    reads_key = site.db.client_files and not any(map(site.variables.is_set, ("ovn_private_key", "ovn_northbound_host")))
    if root or root is not None and reads_key:
        require_root(detected["unprivileged"])


def record_transport(context: Context) -> None:
    """Make later plays use the transport that the databases were just switched to."""
    databases = context.site.db
    run_state.save(databases.detection_key, {**databases.detected, "tls": databases.tls})
