# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record whether the site exists and uses TLS."""

from __future__ import annotations

from collections.abc import Sequence

from ansible.utils.display import Display

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, Fault

from ..cluster.site_detection import detect_site
from ..contract.step import Context, PlanError
from ..inventory.addresses import CENTRAL_FALLBACKS, MAY_FALL_BACK, central_fallbacks
from ..inventory.central import central_databases
from ..runtime import run_state
from ..settings.site import Site
from ..summary import journal


def require_root(unprivileged: Sequence[str]) -> None:
    """Fail if tasks do not run as root on some hosts."""
    if unprivileged:
        raise PlanError(
            f"Root privileges are required on {', '.join(unprivileged)}. "
            f"Run the playbook with --become (-b), or set ansible_become: true in the inventory. {UNTOUCHED}"
        )


def record(context: Context) -> None:
    """Evaluate the `results` of cluster_info. The option `root` is true if the playbook needs root even without TLS."""
    site, root = context.site, context.options.get("root")
    site.db.detected = detected = detect_site(context.options["results"], site.db.new_site_tls)
    if (warning := detected.pop("warning")) and not _is_tls_set(site):
        Display().warning(warning)
        journal.notice(warning)
    run_state.save(site.db.detection_key, detected)
    _record_addresses(context)
    reads_key = site.db.client_files and not any(map(site.variables.is_set, ("ovn_private_key", "ovn_northbound_host")))
    if root or root is not None and reads_key:
        require_root(detected["unprivileged"])


def transport_faults(site: Site) -> list[Fault]:
    """Return an error if the databases that the roles manage would lack TLS, although ovn_tls does not ask for that.

    Switching by itself would disconnect clients outside the inventory. Only runs that deploy use this, so maintenance and recovery work.
    """
    if site.run.removing or not site.db.options_files or _is_tls_set(site) or site.db.tls:
        return []
    # The user's own listeners can have TLS with other certificates.
    if site.db.detected.get("has_custom_listeners") and "tcp:" not in str([site.db.northbound, site.db.southbound]):
        return []
    cause = "the deployed databases use plain TCP" if site.db.detected.get("host") else "an endpoint begins with tcp:"
    problem = (
        f"the variable is not set, but {cause}. Over plain TCP, anyone who can reach ports 6641 and 6642 controls the networks. To use TLS, "
        "set ovn_tls: true, change tcp: endpoints to ssl:, and run overlay.ovn.site for all hosts. To do without it, set ovn_tls: false."
    )
    return [Fault("ovn_tls", problem)]


def _is_tls_set(site: Site) -> bool:
    return site.variables.is_set("ovn_tls") or site.hostvars[site.hosts.central[0]].is_set("ovn_tls")


def _record_addresses(context: Context) -> None:
    """Record the central hosts that lack their connection address."""
    site, connections = context.site, context.site.db.connection_addresses
    explicit = central_databases(site.hostvars, [host for host in site.hosts.central if host not in connections], False)["places"]
    configurations = {each["item"]: each["configuration"] for each in context.options["results"] if "configuration" in each}
    if not (fallbacks := central_fallbacks(connections, configurations, explicit.values())):
        return
    run_state.save(CENTRAL_FALLBACKS, {**run_state.load(CENTRAL_FALLBACKS, {}), **fallbacks})
    for host in site.hosts.chassis:
        run_state.save(MAY_FALL_BACK.of(host), True)
    context.lines += [
        f"{host} does not have the address {connections[host]}, so its databases use {own}." for host, own in fallbacks.items() if own
    ]


def record_transport(context: Context) -> None:
    """Make later plays use the transport that the databases were just switched to."""
    databases = context.site.db
    run_state.save(databases.detection_key, {**databases.detected, "tls": databases.tls})
