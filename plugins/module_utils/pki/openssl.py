# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wrap the openssl command, because Python's standard library cannot parse or create certificates."""

from __future__ import annotations

import ipaddress
import re
import ssl
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from ..errors import Fault, Refused
from ..system.commands import CommandError, CommandNotFound, CommandTimeout, run

COMMON_NAME = re.compile(r"[\w.:-]{1,64}", re.ASCII)
HOST_NAME = re.compile(r"[\w.-]{1,253}", re.ASCII)
SUBJECT = re.compile(r"^subject=.*?CN ?= ?([^\s,]+)", re.MULTILINE)
PEM = re.compile(r"-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----", re.DOTALL)
STARTS = re.compile(r"^notBefore=(.+)$", re.MULTILINE)
ENDS = re.compile(r"^notAfter=(.+)$", re.MULTILINE)
NAME = re.compile(r"\b(?:IP Address|DNS):([^,\s]+)")
TIMEOUT = {"timeout": {"type": "int", "default": 30}}
# The timeout of the current task, in seconds.
_timeout: ContextVar[int | None] = ContextVar("timeout", default=None)


@dataclass(frozen=True)
class Certificate:
    """A certificate's common name, subject alternative names and validity period (Unix time)."""

    common_name: str
    names: frozenset[str]
    ends: float
    starts: float


def openssl(*arguments: str, given: str = "", cwd: str | None = None) -> str:
    """Run openssl and return its output. Raise Refused with its error message if it fails."""
    try:
        return run("openssl", *arguments, stdin=given, timeout=_timeout.get(), directory=cwd)
    except CommandNotFound:
        raise Refused("The openssl command was not found on this host. Install the openssl package.") from None
    except CommandTimeout as exc:
        raise TimeoutError(f"openssl {arguments[0]} did not finish within the timeout of {_timeout.get()} s") from exc
    except CommandError as exc:
        raise Refused(f"openssl {arguments[0]} failed: {' '.join((exc.output or exc.reason).split())[:300]}.") from None


@contextmanager
def own_files(timeout: int) -> Iterator[None]:
    """Set the timeout of openssl commands inside this context, and convert OSError to Refused."""
    before = _timeout.set(timeout)
    try:
        yield
    except OSError as exc:
        remedy = "Run the task with become: true" if isinstance(exc, PermissionError) else "Fix the cause and run the task again"
        what = f"{exc.filename}: {exc.strerror}" if exc.strerror else exc
        raise Refused(f"{what}. {remedy}.", left="") from exc
    finally:
        _timeout.reset(before)


def read_certificate(pem: str) -> Certificate:
    text = openssl("x509", "-noout", "-subject", "-dates", "-ext", "subjectAltName", given=pem)
    subject = SUBJECT.search(text)
    starts, ends = (ssl.cert_time_to_seconds(found[1]) if found else 0 for found in (STARTS.search(text), ENDS.search(text)))
    names = frozenset(spelt(name) for name in NAME.findall(text))
    return Certificate(subject[1] if subject else "", names, ends, starts)


def certificates(*bundles: str) -> list[str]:
    """Return the distinct certificates in these PEM bundles, sorted."""
    return sorted({f"{found}\n" for bundle in bundles for found in PEM.findall(bundle)})


def without_keys(text: str) -> str:
    """Return the content of a certificate file. If it also has a private key, return only the certificates, in their order."""
    return "".join(f"{found}\n" for found in PEM.findall(text)) if "PRIVATE KEY" in text else text


def objection(
    pem: str, authorities: str, purposes: tuple[str, ...] = ("sslclient",), check_dates: bool = False, partial_chain: bool = False
) -> str:
    """Verify a certificate against these CAs. Return the error, or an empty string."""
    options = [] if check_dates else ["-no_check_time"]
    options += ["-partial_chain"] if partial_chain else []
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as trusted:
        trusted.write(authorities)
        trusted.flush()
        try:
            for purpose in purposes:
                openssl("verify", *options, "-trusted", trusted.name, "-purpose", purpose, given=pem)
        except Refused as exc:
            return exc.reason
    return ""


def issuers(pem: str, authorities: str) -> list[str]:
    """Return those of these CAs that have signed a certificate."""
    return [each for each in certificates(authorities) if not objection(pem, each, partial_chain=True)]


def spelt(name: str) -> str:
    """Return the canonical form of an IP address or host name."""
    try:
        return str(ipaddress.ip_address(name))
    except ValueError:
        return name.lower()


def alternative(name: str) -> str:
    """Format an IP address or host name as a subjectAltName entry (x509v3_config(5))."""
    try:
        return f"IP:{ipaddress.ip_address(name)}"
    except ValueError:
        return f"DNS:{name}"


def name_faults(path: str, common_name: str, names: list[str]) -> list[Fault]:
    """Return validation errors for names that a certificate cannot contain."""
    faults = []
    if not COMMON_NAME.fullmatch(common_name):
        faults.append(
            Fault(
                f"{path}common_name", (f"{common_name!r} is not a valid common name. Use 1 to 64 letters, digits, dots, colons, _ and -.")
            )
        )
    faults += [
        Fault(f"{path}names", f"{name!r} is not a valid IP address or host name.")
        for name in names
        if not HOST_NAME.fullmatch(name) and ("%" in name or alternative(name).startswith("DNS:"))
    ]
    return faults
