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

# PEM certificates, by the name of their CA.
Certificates = dict[str, list[str]]


def pki_plan(looks: dict[str, dict | None], central: list[str], named: str, missed: list[str], force: bool) -> tuple[list[Fault], dict]:
    """Return errors and the PKI plan. C(named) is ovn_pki_host; C(missed) lists hosts with certificates that the run does not reach."""
    seen = {host: look for host, look in looks.items() if look}
    dead = [host for host in looks if host not in seen]
    retired, before = _central_trust([seen[host] for host in central if host in seen])
    ca_host = named or _select_ca_host(_without_retired(seen, retired) or seen, dead)
    stored = seen[ca_host]["authorities"] if ca_host in seen else {}
    future = _future_cas(seen, central, ca_host)
    signing = _signing_certificates(stored, future.get("early", []))
    trusted = {name: certificates(*before[name], *signing[name]) for name in NAMES}
    missing = ca_host in seen and not all(signing.values())

    has_any_ca = bool(stored) or any(before.values())
    faults = list(_faults(trusted, [] if has_any_ca else dead))
    if ca_host in seen and _is_retired(seen[ca_host], retired):
        faults.append(_retired_fault(ca_host))
    if _replaces_cas(before, signing, missing):
        faults += _unreached_faults(ca_host, missed, central, force)

    return faults, {
        "keeper": ca_host if ca_host in seen else "",
        "missing": missing,
        **future,
        "dead": dead,
        "given": [name for name in stored if stored[name]["given"]],
        "signing": _bundles(signing),
        "trusted": _bundles(trusted),
        "former_keepers": _former_ca_hosts(seen, ca_host),
    }


def _central_trust(results: list[dict]) -> tuple[set[str], Certificates]:
    """Return the CAs that any central host has retired, and the others that they trust. A host that missed a rotation trusts both."""
    retired: set[str] = set()
    for result in results:
        retired.update(result["retired"])
    trusted = {}
    for name in NAMES:
        found = {each for result in results for each in result["trusted"][name]}
        trusted[name] = sorted(found - retired)
    return retired, trusted


def _without_retired(seen: dict[str, dict], retired: set[str]) -> dict[str, dict]:
    return {host: result for host, result in seen.items() if not _is_retired(result, retired)}


def _future_cas(seen: dict[str, dict], central: list[str], ca_host: str) -> dict[str, list[str]]:
    """Return the CAs that are dated in the future: as `early` if that is certain, and as `doubtful` if a slow clock can explain it."""
    clocks = reference_clocks(seen, central)
    future = _early_cas(seen[ca_host], clocks) if ca_host in seen else []
    if not future:
        return {}
    # The controller may be a central host itself, so only three of these can show that no single clock is slow.
    return {"doubtful": future} if CONTROLLER in clocks else {"early": future}


def _signing_certificates(stored: Mapping[str, dict], early: list[str]) -> Certificates:
    """Return the certificates of each CA on the CA host, or none for a CA that must be created."""
    signing: Certificates = {}
    for name in NAMES:
        is_usable = name in stored and name not in early
        signing[name] = certificates(stored[name]["certificate"]) if is_usable else []
    return signing


def _replaces_cas(before: Certificates, signing: Certificates, missing: bool) -> bool:
    """Return whether a site that trusts CAs will get certificates from another one."""
    if not any(before.values()):
        return False
    return missing or any(set(signing[name]) - set(before[name]) for name in NAMES)


def _retired_fault(ca_host: str) -> Fault:
    return Fault(
        "",
        f"The CAs stored on {ca_host} were retired by a CA rotation and must not be trusted again. "
        "Rename the CA directory (ovn_pki_folder) on that host.",
    )


def _unreached_faults(ca_host: str, missed: list[str], central: list[str], force: bool) -> Iterator[Fault]:
    """Yield an error if a host would not receive the new CAs. With `force`, only central hosts count."""
    if unaware := [host for host in missed if not force or host in central]:
        yield Fault(
            "",
            f"The trusted CAs were lost or replaced, so every host must receive the new CA certificates from {ca_host}. "
            f"This run does not reach {first_few(unaware)}. Run the overlay.ovn.site playbook without --limit when all hosts are reachable. "
            "To leave unreachable chassis disconnected until a later run, add -e ovn_central_force=true. "
            "If a host is permanently lost, remove it with overlay.ovn.central_remove (for a central host) and overlay.ovn.decommission "
            "(for a chassis), then delete it from the inventory.",
        )


def _bundles(by_ca: Certificates) -> dict[str, str]:
    return {name: "".join(by_ca[name]) for name in NAMES}


def _former_ca_hosts(seen: dict[str, dict], ca_host: str) -> list[str]:
    return [host for host, result in seen.items() if host != ca_host and _is_generated(result["authorities"])]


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
