# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who keeps the authorities, and whom all hosts trust, by what pki_info says of the hosts. Pure.

Trust only grows here: a new authority stands beside those before it until playbooks/rotate.yml retires them. So none is ever needed to
make the next, and a host that keeps them may be lost. What chassis say is not asked: one may be in other hands.
"""

from __future__ import annotations

from collections.abc import Iterator

from ..errors import Fault, first_few
from .info import NAMES
from .openssl import certificates


def pki_plan(looks: dict[str, dict | None], central: list[str], named: str, missed: list[str], force: bool) -> tuple[list[Fault], dict]:
    """C(named) is the keeper that the inventory wants, if any; C(missed) are the hosts with certificates that the run does not reach."""
    seen = {host: look for host, look in looks.items() if look}
    dead = [host for host in looks if host not in seen]
    asked = [seen[host] for host in central if host in seen]
    # A host that has been away may still trust them, or keep them.
    retired = {each for look in asked for each in look["retired"]}
    before = {name: sorted({each for look in asked for each in look["trusted"][name]} - retired) for name in NAMES}
    keeper = named or _keeper({host: look for host, look in seen.items() if not _is_retired(look, retired)} or seen, dead)
    kept = seen[keeper]["authorities"] if keeper in seen else {}
    signing = {name: certificates(kept[name]["certificate"]) if name in kept else [] for name in NAMES}
    trusted = {name: certificates(*before[name], *signing[name]) for name in NAMES}
    missing = keeper in seen and not all(signing.values())
    is_new = any(before.values()) and (missing or any(set(signing[name]) - set(before[name]) for name in NAMES))
    faults = list(_faults(trusted, dead if not kept and not any(before.values()) else []))
    if keeper in seen and _is_retired(seen[keeper], retired):
        faults.append(Fault("", f"The authorities on {keeper} were retired, and would be trusted again. Delete their folder there."))
    if is_new and (unaware := [host for host in missed if not force or host in central]):
        faults.append(Fault("", f"The authorities on {keeper} are not those that the hosts trust, or are gone, and all have to hear of the new "
                                f"ones. This run does not reach {first_few(unaware)}: run the playbook site without --limit, when all hosts "
                                "answer. To leave chassis behind until a later run reaches them: -e ovn_central_force=true."))
    return faults, {
        "keeper": keeper if keeper in seen else "", "missing": missing, "dead": dead, "given": [name for name in kept if kept[name]["given"]],
        "signing": {name: "".join(signing[name]) for name in NAMES},
        "trusted": {name: "".join(trusted[name]) for name in NAMES},
        "former_keepers": [host for host, look in seen.items() if host != keeper and _is_ours(look["authorities"])],
    }


def _keeper(seen: dict[str, dict], dead: list[str]) -> str:
    """Who has the user's own, else the newest. Nobody makes new ones while a host that may have them does not answer."""
    written = {host: max((each["given"], each["written"]) for each in look["authorities"].values())
               for host, look in seen.items() if look["authorities"]}
    return max(written, key=written.__getitem__) if written else "" if dead else min(seen)


def _is_retired(look: dict, retired: set[str]) -> bool:
    return any(retired.intersection(certificates(each["certificate"])) for each in look["authorities"].values())


def _is_ours(authorities: dict[str, dict]) -> bool:
    return bool(authorities) and not any(each["given"] for each in authorities.values())


def _faults(trusted: dict[str, list[str]], dead: list[str]) -> Iterator[Fault]:
    if dead:
        yield Fault("", f"No answer from {first_few(dead)}, and no other host knows the authorities that sign certificates. Run this when all "
                        "central hosts answer, and that of ovn_pki_host.")
    if set(trusted["central"]) & set(trusted["chassis"]):
        yield Fault("ovn_pki_folder", "the authorities central and chassis are the same, or have the same root, so each chassis could change "
                                      "the networks. Take yours for one of them, and remove the folder of the other: it is made then.")


def pki_requests(results: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """What each authority is to sign. A host gives the key; who it is, the inventory says."""
    requests: dict[str, list[dict]] = {}
    for each in (each for of_host in results.values() for each in of_host if each["request"]):
        told = each["item"]
        requests.setdefault(told["name"], []).append({"common_name": told["common_name"], "names": told["names"], "pem": each["request"]["pem"]})
    return requests
