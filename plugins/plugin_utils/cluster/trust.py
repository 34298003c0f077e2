# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the CA host and the trusted CAs from pki_info results. No I/O.

A new CA is trusted alongside the previous ones until playbooks/rotate.yml retires them. An old CA is never needed to create the next one,
so the CA host may be lost. Chassis are not consulted, because one may be compromised.
"""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils.errors import Fault, first_few
from ...module_utils.pki.clocks import CONTROLLER, is_early, reference_clocks
from ...module_utils.pki.info import NAMES
from ...module_utils.pki.openssl import certificates


def pki_plan(looks: dict[str, dict | None], central: list[str], named: str, missed: list[str], force: bool) -> tuple[list[Fault], dict]:
    """Return errors and the PKI plan. C(named) is ovn_pki_host; C(missed) lists hosts with certificates that the run does not reach."""
    seen = {host: look for host, look in looks.items() if look}
    dead = [host for host in looks if host not in seen]
    asked = [seen[host] for host in central if host in seen]
    # A host that missed a rotation may still trust or store retired CAs.
    retired = {each for look in asked for each in look["retired"]}
    before = {name: sorted({each for look in asked for each in look["trusted"][name]} - retired) for name in NAMES}
    ca_host = named or _select_ca_host({host: look for host, look in seen.items() if not _is_retired(look, retired)} or seen, dead)
    kept = seen[ca_host]["authorities"] if ca_host in seen else {}
    clocks = reference_clocks(seen, central)
    future = _early_cas(seen[ca_host], clocks) if kept else []
    # The controller may be a central host itself, so only three of these can show that no single clock is slow.
    early = [] if CONTROLLER in clocks else future
    signing = {name: certificates(kept[name]["certificate"]) if name in kept and name not in early else [] for name in NAMES}
    trusted = {name: certificates(*before[name], *signing[name]) for name in NAMES}
    missing = ca_host in seen and not all(signing.values())
    is_new = any(before.values()) and (missing or any(set(signing[name]) - set(before[name]) for name in NAMES))
    faults = list(_faults(trusted, dead if not kept and not any(before.values()) else []))
    if ca_host in seen and _is_retired(seen[ca_host], retired):
        faults.append(
            Fault(
                "",
                (
                    f"The CAs stored on {ca_host} were retired by a CA rotation and must not be trusted again. "
                    "Rename the CA directory (ovn_pki_folder) on that host."
                ),
            )
        )
    if is_new and (unaware := [host for host in missed if not force or host in central]):
        faults.append(
            Fault(
                "",
                (
                    f"The trusted CAs were lost or replaced, so every host must receive the new CA certificates from {ca_host}. "
                    f"This run does not reach {first_few(unaware)}. Run the overlay.ovn.site playbook without --limit when all hosts are reachable. "
                    "To leave unreachable chassis disconnected until a later run, add -e ovn_central_force=true. "
                    "If a host is permanently lost, remove it with overlay.ovn.central_remove (for a central host) and overlay.ovn.decommission "
                    "(for a chassis), then delete it from the inventory."
                ),
            )
        )
    return faults, {
        "keeper": ca_host if ca_host in seen else "",
        "missing": missing,
        **({"early" if early else "doubtful": future} if future else {}),
        "dead": dead,
        "given": [name for name in kept if kept[name]["given"]],
        "signing": {name: "".join(signing[name]) for name in NAMES},
        "trusted": {name: "".join(trusted[name]) for name in NAMES},
        "former_keepers": [host for host, look in seen.items() if host != ca_host and _is_generated(look["authorities"])],
    }


def _early_cas(result: Mapping[str, Any], clocks: Mapping[str, int]) -> list[str]:
    """Return the generated CAs that a fast clock has dated in the future. The CA host and the controller must agree."""
    starts = {name: each.get("starts") or 0 for name, each in result["authorities"].items() if not each["given"]}
    judges = (list(clocks.values()), [result.get("time", 0)], [time.time()])
    return [name for name, start in starts.items() if all(is_early(start, each) for each in judges)]


def _select_ca_host(seen: dict[str, dict], dead: list[str]) -> str:
    """Return the host with user-provided CAs, otherwise with the newest ones. Select no new CA host while a candidate is unreachable."""
    written = {
        host: max((each["given"], each["written"]) for each in look["authorities"].values())
        for host, look in seen.items()
        if look["authorities"]
    }
    return max(written, key=written.__getitem__) if written else "" if dead else min(seen)


def _is_retired(look: dict, retired: set[str]) -> bool:
    return any(retired.intersection(certificates(each["certificate"])) for each in look["authorities"].values())


def _is_generated(authorities: dict[str, dict]) -> bool:
    return bool(authorities) and not any(each["given"] for each in authorities.values())


def _faults(trusted: dict[str, list[str]], dead: list[str]) -> Iterator[Fault]:
    if dead:
        yield Fault(
            "",
            (
                f"Cannot reach {first_few(dead)}, and no reachable host has the CA certificates. "
                "Run the playbook again when all central hosts and ovn_pki_host are reachable. "
                "If the site uses plain TCP, set ovn_tls: false."
            ),
        )
    if set(trusted["central"]) & set(trusted["chassis"]):
        yield Fault(
            "ovn_pki_folder",
            (
                "the central CA and the chassis CA are identical or share a root, so any chassis could modify the northbound database. "
                "The two CAs must be independent. Rename the directory of one CA, and the next run generates a new CA to replace it."
            ),
        )


def pki_requests(results: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """Group signing requests by CA. The host supplies only the key; its names come from the inventory."""
    requests: dict[str, list[dict]] = {}
    for each in (each for of_host in results.values() for each in of_host if each["request"]):
        told = each["item"]
        subject = {key: told[key] for key in ("common_name", "names", "unit") if key in told}
        requests.setdefault(told["name"], []).append({**subject, "pem": each["request"]["pem"]})
    return requests
