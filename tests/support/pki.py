# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Issue certificates with the PKI modules, in a temporary directory."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.pki.authority import ARGUMENTS as AUTHORITY
from ansible_collections.overlay.ovn.plugins.module_utils.pki.authority import run_pki_authority
from ansible_collections.overlay.ovn.plugins.module_utils.pki.identity import ARGUMENTS as CERTIFICATE
from ansible_collections.overlay.ovn.plugins.module_utils.pki.identity import run_pki_certificate


class Pki:
    """A CA, and a host that requests certificates from it."""

    def __init__(self, folder):
        self.folder = folder
        self.current = folder / "host" / "current"

    def authority(self, name="central", check=False, **options) -> dict:
        return run_pki_authority(filled(AUTHORITY, name=name, folder=str(self.folder / "authorities"), **options), check)

    def host(self, check=False, **options) -> dict:
        given = {"folder": str(self.folder / "host"), "common_name": "host1", "names": ["198.18.0.11", "host1"], **options}
        return run_pki_certificate(filled(CERTIFICATE, **{"authority": self.authority()["certificate"], **given}), check)

    def served(self, **options) -> dict:
        """Request, sign and install a certificate. Return the last result."""
        request = self.host(**options)["request"]
        return self.host(certificate=self.authority(requests=[request])["signed"][request["common_name"]], **options)


def filled(arguments: dict, **given) -> dict:
    return {**{name: spec.get("default") for name, spec in arguments.items()}, **given}
