# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The openssl command. Python's own library reads no certificates from memory and makes none."""

from __future__ import annotations

import ipaddress
import re
import ssl
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from ..errors import Fault, Refused

COMMON_NAME = re.compile(r"[\w.:-]{1,64}", re.ASCII)
HOST_NAME = re.compile(r"[\w.-]{1,253}", re.ASCII)
SUBJECT = re.compile(r"^subject=.*?CN ?= ?([^\s,]+)", re.MULTILINE)
PEM = re.compile(r"-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----", re.DOTALL)
ENDS = re.compile(r"^notAfter=(.+)$", re.MULTILINE)
NAME = re.compile(r"\b(?:IP Address|DNS):([^,\s]+)")
TIMEOUT = {"timeout": {"type": "int", "default": 30}}
# That of the task which is at work: seconds.
_timeout: ContextVar[int | None] = ContextVar("timeout", default=None)


@dataclass(frozen=True)
class Certificate:
    """What a certificate says: whose it is, the hosts it names, and when it ends, in seconds since 1970."""

    common_name: str
    names: frozenset[str]
    ends: float


def openssl(*arguments: str, given: str = "") -> str:
    """What the command prints. Raises Refused with what it says of a failure."""
    try:
        done = subprocess.run(["openssl", *arguments], input=given, capture_output=True, text=True, check=False, timeout=_timeout.get())
    except FileNotFoundError:
        raise Refused("there is no command openssl on this host. Install the package openssl.") from None
    except subprocess.TimeoutExpired as exc:
        raise TimeoutError(f"openssl {arguments[0]} hangs, or needs more than the timeout of {_timeout.get()} s") from exc
    if done.returncode:
        raise Refused(f"openssl {arguments[0]} failed: {' '.join(done.stderr.split())[:300]}.")
    return done.stdout


@contextmanager
def own_files(timeout: int) -> Iterator[None]:
    """While a task works with files that few may read, and gives each run of openssl so many seconds. Raises Refused for what fails."""
    before = _timeout.set(timeout)
    try:
        yield
    except OSError as exc:
        remedy = "Run the task with become: true" if isinstance(exc, PermissionError) else "Make it possible, and run the task again"
        what = f"{exc.filename}: {exc.strerror}" if exc.strerror else exc
        raise Refused(f"{what}. {remedy}.", left="") from exc
    finally:
        _timeout.reset(before)


def read_certificate(pem: str) -> Certificate:
    text = openssl("x509", "-noout", "-subject", "-enddate", "-ext", "subjectAltName", given=pem)
    subject, ends = SUBJECT.search(text), ENDS.search(text)
    names = frozenset(spelt(name) for name in NAME.findall(text))
    return Certificate(subject[1] if subject else "", names, ssl.cert_time_to_seconds(ends[1]) if ends else 0)


def certificates(*bundles: str) -> list[str]:
    """Those that are in these texts, each once."""
    return sorted({f"{found}\n" for bundle in bundles for found in PEM.findall(bundle)})


def objection(pem: str, authorities: str, purposes: tuple[str, ...] = ("sslclient",)) -> str:
    """What somebody has against a certificate who trusts these authorities, dates aside; nothing where he takes it."""
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as trusted:
        trusted.write(authorities)
        trusted.flush()
        try:
            for purpose in purposes:
                openssl("verify", "-no_check_time", "-trusted", trusted.name, "-purpose", purpose, given=pem)
        except Refused as exc:
            return exc.reason
    return ""


def spelt(name: str) -> str:
    """An address or the name of a host, in the one way to write it."""
    try:
        return str(ipaddress.ip_address(name))
    except ValueError:
        return name.lower()


def alternative(name: str) -> str:
    """A host as subjectAltName has it (x509v3_config(5))."""
    try:
        return f"IP:{ipaddress.ip_address(name)}"
    except ValueError:
        return f"DNS:{name}"


def name_faults(path: str, common_name: str, names: list[str]) -> list[Fault]:
    """What no certificate can say."""
    faults = []
    if not COMMON_NAME.fullmatch(common_name):
        faults.append(Fault(f"{path}common_name", f"{common_name!r} cannot be in a certificate: 1 to 64 letters, digits, dots, colons, _ and -."))
    faults += [Fault(f"{path}names", f"{name!r} is neither an address nor the name of a host.")
               for name in names if not HOST_NAME.fullmatch(name) and alternative(name).startswith("DNS:")]
    return faults
