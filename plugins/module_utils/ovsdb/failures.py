# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Explain why a database endpoint could not be used."""

from __future__ import annotations

import errno
import ssl
from dataclasses import dataclass

from ..firewall.ports import opening_commands, source_address
from .endpoint import Endpoint, Tls
from .server_state import NotLeader, NotReady, RelayDisconnected
from .transport import TIMEOUTS, NotSent, TlsFileError, TlsRecord

# OpenSSL's X509_V_ERR_HOSTNAME_MISMATCH and X509_V_ERR_IP_ADDRESS_MISMATCH.
HOST_MISMATCH = (62, 64)


@dataclass(frozen=True)
class Failure:
    """A failed attempt to use an endpoint, with a remedy if the cause suggests one."""

    endpoint: Endpoint | None
    error: Exception
    remedy: str = ""
    connected: bool = True

    @property
    def closed(self) -> bool:
        """Whether the server accepted the connection and then closed it."""
        return isinstance(self.error, (ConnectionResetError, BrokenPipeError, NotSent, ssl.SSLEOFError, ssl.SSLZeroReturnError))

    def __str__(self) -> str:
        return f"{self.endpoint}: {reason(self.error)}{self.remedy and f' ({self.remedy})'}"


def reason(exc: BaseException) -> str:
    """Return a short description of a connection error."""
    if isinstance(exc, NotSent) and exc.__cause__:
        exc = exc.__cause__
    if isinstance(exc, TIMEOUTS) and not isinstance(exc, NotReady):
        return "timed out"
    return (getattr(exc, "strerror", None) or "").lower() or str(exc) or type(exc).__name__


def remedy(endpoint: Endpoint, tls: Tls, exc: Exception, *, connected: bool) -> str:
    """Return advice for a connection error, or an empty string. C(connected) is whether the socket had been opened."""
    if isinstance(exc, TlsFileError):
        return _file_remedy(exc.__cause__)
    if isinstance(exc, PermissionError):
        return "run the task with become: true, or as a user that may open the socket"
    if isinstance(exc, RelayDisconnected):
        return "its data may be out of date; reconnect the relay, or also list the endpoints of the database that it relays"
    if isinstance(exc, NotLeader):
        return "list all cluster members, and check that a majority of them is running"
    if endpoint.scheme == "tcp" and connected and isinstance(exc, (ConnectionError, NotSent, TlsRecord)):
        return (
            "the server probably requires TLS; use an ssl: endpoint with ca_cert, certificate and private_key, "
            "or set ovn_tls: true for the roles"
        )
    if endpoint.scheme == "ssl" and isinstance(exc, (ssl.SSLError, ConnectionResetError, BrokenPipeError, NotSent)):
        return _tls_remedy(endpoint, tls, exc, connected)
    return ""


def firewall_advice(failures: list[Failure]) -> str:
    """Return how to open the port if a connection attempt was dropped, as ufw does, or prohibited, as firewalld does."""
    for each in failures:
        filtered = isinstance(each.error, TIMEOUTS) or getattr(each.error, "errno", None) == errno.EHOSTUNREACH
        if filtered and not each.connected and each.endpoint and each.endpoint.scheme != "unix":
            port, source = f"{each.endpoint.port}/tcp", source_address(each.endpoint.host) or "CLIENT_ADDRESS"
            if source != each.endpoint.host:
                return (
                    f" If the address is correct and the server is running, a firewall probably blocks {port}. "
                    f"Open the port on each database host, with {opening_commands(source, [port])}."
                )
    return ""


def _file_remedy(cause: BaseException | None) -> str:
    if isinstance(cause, PermissionError):
        return "run the task with become: true, or as a user that may read the file"
    if isinstance(cause, FileNotFoundError):
        return "correct the path, or run overlay.ovn.site to issue certificates; for a site without TLS, use tcp: or set ovn_tls: false"
    return "the TLS options take paths of PEM files on the host that runs the task"


def _tls_remedy(endpoint: Endpoint, tls: Tls, exc: Exception, connected: bool) -> str:
    if isinstance(exc, ssl.SSLCertVerificationError):
        if exc.verify_code in HOST_MISMATCH:
            return (
                f"the server's certificate does not name {endpoint.host}; connect to a name in the certificate, reissue it with that "
                "subjectAltName, or set verify_host: false (OVN_VERIFY_HOST) to verify only the CA, as OVN's tools do"
            )
        return "check that ca_cert is the CA that signed the server's certificate, and that both are within their validity period"
    # With TLS 1.3, the server rejects a client certificate after the client has finished its handshake.
    if not connected and "ALERT" not in str(getattr(exc, "reason", "")):
        return "the server probably does not use TLS; use a tcp: endpoint, or set ovn_tls: false for the roles"
    if tls.certificate:
        return "check that the client certificate has not expired and is signed by a CA that the server trusts"
    return "the server probably requires a client certificate; set certificate and private_key"
