# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the module calls in calls.yml with any release, and compare the keys of their results."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import ansible
from pyroute2 import netns

from ..chassis import Vswitchd
from ..northd import Northd
from ..servers import Server
from . import inputs

RECORDING = inputs.DIRECTORY.with_name("data") / "returned_keys.json"
# The types of the values at each key path, by call.
Keys = dict[str, dict[str, list[str]]]
# Ansible's own keys, and keys that are data: the columns of rows, the changed types in a plan, and the names of undo records.
IGNORED = re.compile(r"invocation|warnings|deprecations|(diff(\[\])?\.(before|after)|.*\.external_ids|plan\.kinds|records)\..*")
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
NULL = "NoneType"
ACL_LOG = (
    '2020-01-01T00:00:00.000Z|00007|acl_log(ovn_pinctrl0)|INFO|name="web", verdict=drop, severity=info, direction=to-lport: '
    "tcp,dl_src=00:16:3e:00:00:01,dl_dst=00:16:3e:00:00:02,nw_src=10.2.0.10,nw_dst=10.1.0.10,tp_src=40000,tp_dst=22\n"
)


def _start_site(stack: ExitStack, directory: Path, root: Path) -> dict[str, str]:
    """Start the servers in a new network namespace, and return the environment variables that name them."""
    name = f"keys-{os.getpid()}"
    netns.create(name)
    stack.callback(netns.remove, name)
    netns.pushns(name)
    stack.callback(netns.popns)
    northbound, switch = Server(directory, root, "OVN_Northbound"), Server(directory, root, "Open_vSwitch")
    stack.callback(northbound.stop)
    stack.callback(switch.stop)
    northd = Northd(northbound, directory, root)
    stack.callback(northd.stop)
    switch.session().commit([{"op": "insert", "table": "Open_vSwitch", "row": {}}])
    stack.callback(Vswitchd(directory, root, switch).stop)
    for short, server in (("nb", northbound), ("sb", northd.southbound)):
        for suffix in (".db", ".ctl", ".sock"):
            (directory / f"ovn{short}_db{suffix}").symlink_to(server.file.with_suffix(suffix))
    for number in (1, 2, 3):
        subprocess.run(["ip", "link", "add", f"eth{number}", "type", "veth", "peer", "name", f"wire{number}"], check=True)
        chassis = ["chassis-add", f"host{number}", "geneve", f"198.18.0.1{number}"]
        subprocess.run(["ovn-sbctl", f"--db={northd.southbound.endpoint}", *chassis], check=True)
    (directory / "acl.log").write_text(ACL_LOG)
    return {"OVN_NB_DB": northbound.endpoint, "OVN_SB_DB": northd.southbound.endpoint, "OVS_DB": switch.endpoint}


def returned_keys(tree: Path, root: Path) -> Keys:
    """Run the calls with the collection in `tree` and the OVN in `root`. Raise RuntimeError if one fails."""
    with TemporaryDirectory(prefix="k") as directory, ExitStack() as stack:
        # The path has Ansible, which the lab's Python lacks, but not the collection of the checkout.
        environment = {**os.environ, "PYTHONPATH": str(Path(ansible.__file__).parents[1]), **_start_site(stack, Path(directory), root)}
        output = subprocess.check_output(
            [sys.executable, "-P", Path(__file__).with_name("module_runner.py"), tree.parents[2]],
            input=json.dumps([inputs.load("calls"), {"directory": directory, "schemas": str(root / "usr/share/ovn")}]),
            env=environment,
            text=True,
        )
    results = json.loads(output)
    if failures := [f"{call}: {result['msg']}" for call, result in results.items() if result.get("failed")]:
        raise RuntimeError("\n".join(failures))
    return {call: describe(result) for call, result in results.items()}


def describe(result: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the types at each key path, such as nics[].name. The items of a list share their paths."""
    types: dict[str, set[str]] = {}
    for path, value in _walk("", result):
        types.setdefault(path, set()).add(type(value).__name__)
    return {path: sorted(types[path]) for path in sorted(types)}


def _walk(path: str, value: Any) -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict):
        children = [(f"{path}.{UUID.sub('UUID', key)}".lstrip("."), each) for key, each in value.items()]
    else:
        children = [(f"{path}[]", each) for each in value] if isinstance(value, list) else []
    for child, each in children:
        if not IGNORED.fullmatch(child):
            yield child, each
            yield from _walk(child, each)


def losses(old: Keys, new: Keys) -> Iterator[str]:
    """Yield each key that is gone or has another type. A new key, or a value instead of null, breaks nothing."""
    for call, paths in old.items():
        current = new.get(call, {})
        for path, types in paths.items():
            if path not in current:
                yield f"module {call} lost {path}"
            elif not set(types) <= {NULL, *current[path]}:
                yield f"module {call} changed {path} from {', '.join(types)} to {', '.join(current[path])}"


def record(commit: str, tree: Path, root: Path) -> None:
    calls = ",\n".join(f"{json.dumps(call)}: {json.dumps(paths)}" for call, paths in returned_keys(tree, root).items())
    RECORDING.write_text(f'{{"commit": "{commit}", "version": "{inputs.version_of(tree)}", "calls": {{\n{calls}\n}}}}\n')
