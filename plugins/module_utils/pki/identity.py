# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host shows who it is with: a key and its certificate, beside the authorities that it trusts.

They change all at once, by one link. Daemons read such files again when these are new; one that finds a key beside the certificate of
another takes neither, and looks no more (lib/stream-ssl.c of Open vSwitch).
"""

from __future__ import annotations

import os
import shutil
import tempfile
import time
from pathlib import Path

from ..errors import InvalidInput, Refused
from .openssl import name_faults, openssl, own_files, read_certificate, spelt

ARGUMENTS = {
    "folder": {"type": "path", "required": True},
    "common_name": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "default": []},
    "authority": {"type": "str", "required": True},
    "ca_certs": {"type": "list", "elements": "str", "default": []},
    "certificate": {"type": "str"},
    "renew_days": {"type": "int", "default": 60},
}
DAY = 86400
# The files, by what is in them; C(current) leads to the folder that holds them.
KEY, CERTIFICATE, AUTHORITY, TRUSTED = "key.pem", "cert.pem", "authority.pem", "ca.pem"
CURRENT, NEXT = "current", "next"
SETTINGS = "[req]\ndistinguished_name = name\nprompt = no\n[name]\nCN = {name}\n"


def run_pki_certificate(params: dict, check_mode: bool) -> dict:
    """The result of the module."""
    faults = name_faults("", params["common_name"], params["names"])
    if faults:
        raise InvalidInput(faults)
    with own_files():
        return _run(Path(params["folder"]), params, check_mode)


def _run(folder: Path, params: dict, check_mode: bool) -> dict:
    trusted = "".join(params["ca_certs"] or [params["authority"]])
    files = _files(folder / CURRENT)
    lack = _lack(files, params)
    result = {"changed": bool(lack) or files[TRUSTED] != trusted, "reason": lack, "request": None}
    if check_mode or not result["changed"]:
        return result
    if lack and not params["certificate"]:
        request = {"common_name": params["common_name"], "names": params["names"], "pem": _request(folder, params["common_name"])}
        return {**result, "request": request}
    if lack:
        files = {KEY: (folder / NEXT / KEY).read_text(), CERTIFICATE: params["certificate"]}
        _require_pair(files)
    _put(folder, {**files, AUTHORITY: params["authority"], TRUSTED: trusted})
    return result


def _files(folder: Path) -> dict[str, str]:
    """What each file holds; nothing where it is not there."""
    return {name: (folder / name).read_text() if (folder / name).exists() else "" for name in (KEY, CERTIFICATE, AUTHORITY, TRUSTED)}


def _lack(files: dict[str, str], params: dict) -> str:
    """Why another certificate is needed; nothing where the one that is there will do."""
    if not files[KEY] or not files[CERTIFICATE]:
        return "there is none yet"
    if files[AUTHORITY] != params["authority"]:
        return "another authority signs now"
    has = read_certificate(files[CERTIFICATE])
    if has.common_name != params["common_name"]:
        return f"it is that of {has.common_name}"
    if has.names != {spelt(name) for name in params["names"]}:
        return f"it names {', '.join(sorted(has.names)) or 'no host'}"
    if has.ends < time.time() + params["renew_days"] * DAY:
        return f"it ends on {time.strftime('%Y-%m-%d', time.gmtime(has.ends))}"
    return ""


def _request(folder: Path, name: str) -> str:
    """Make the next key, and ask for a certificate. The key never leaves the host."""
    folder.mkdir(mode=0o755, parents=True, exist_ok=True)
    coming = folder / NEXT
    shutil.rmtree(coming, ignore_errors=True)
    coming.mkdir(mode=0o700)
    settings = coming / "settings"
    settings.write_text(SETTINGS.format(name=name))
    return openssl("req", "-new", "-config", str(settings), "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                   "-keyout", str(coming / KEY))


def _require_pair(files: dict[str, str]) -> None:
    if openssl("x509", "-noout", "-pubkey", given=files[CERTIFICATE]) != openssl("pkey", "-pubout", given=files[KEY]):
        raise Refused("certificate: it is not for the key that this host has made last. Run the task without it, and have the request "
                      "signed that it returns.", "The certificate that was there stays.")


def _put(folder: Path, files: dict[str, str]) -> None:
    """Write all files to a folder of their own, and have C(current) lead there. The folder before stays for who is reading."""
    new = Path(tempfile.mkdtemp(prefix=time.strftime("%Y%m%dT%H%M%S-"), dir=folder))
    for name, text in files.items():
        (new / name).touch(mode=0o600 if name == KEY else 0o644)
        (new / name).write_text(text)
    new.chmod(0o755)
    before = os.path.realpath(folder / CURRENT)
    link = folder / f"{CURRENT}.new"
    link.unlink(missing_ok=True)
    link.symlink_to(new.name)
    os.replace(link, folder / CURRENT)
    for old in folder.iterdir():
        if old.is_dir() and not old.is_symlink() and str(old.resolve()) not in (before, str(new.resolve())):
            shutil.rmtree(old, ignore_errors=True)
