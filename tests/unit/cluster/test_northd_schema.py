# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An ovn-northd that is newer than the southbound schema counts as stuck only if it cannot write."""

import json
import subprocess
import time
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import Places
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.schema import northd_schema_version
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.northd import Northd

pytestmark = pytest.mark.each_release


def place(server, database):
    return Places(database, Path(), Path(), Path(server.endpoint.removeprefix("unix:")), Path(), 10)


def older_southbound(schema, directory, compatible, version):
    """Return a database that an older ovn-northd has used. An incompatible one has too few tables for the flows of a switch."""
    if not compatible:
        schema["tables"]["Logical_Flow"]["columns"]["table_id"]["type"]["key"]["maxInteger"] = 1
    (directory / "old.ovsschema").write_text(json.dumps({**schema, "version": "20.1.0"}))
    row = {"options": ["map", [["northd_internal_version", f"{version}-20.1.0-56.0"]]]}
    insert = json.dumps(["OVN_Southbound", {"op": "insert", "table": "SB_Global", "row": row}])
    subprocess.run(["ovsdb-tool", "create", directory / "old.db", directory / "old.ovsschema"], check=True)
    subprocess.run(["ovsdb-tool", "transact", directory / "old.db", insert], check=True, capture_output=True)
    return directory / "old.db"


@pytest.mark.parametrize(("compatible", "package"), [(True, "21.03.0"), (False, "21.03.0"), (False, "21.03.0-57.el9fdp")])
def test_only_a_northd_that_cannot_write_is_reported(northbound, short_path, schema_root, request, compatible, package):
    schema, session = json.loads((schema_root / "ovn-sb.ovsschema").read_text()), northbound.session()
    session.commit([{"op": "insert", "table": "Logical_Switch", "row": {"name": "net1"}}])
    northd = Northd(northbound, short_path, schema_root, older_southbound(schema, short_path, compatible, package))
    request.addfinalizer(northd.stop)
    session.commit([op.mutate("NB_Global", [], [["nb_cfg", "+=", 1]])])

    def has_tried():
        (row,) = session.read([op.select("NB_Global", [], ["sb_cfg", "options"])])[0]
        return "northd_internal_version" in row["options"] and (row["sb_cfg"] or "transaction error" in northd.log.read_text())

    deadline = time.monotonic() + 60
    while not has_tried():
        assert time.monotonic() < deadline
        time.sleep(0.05)
    version = northd_schema_version(place(northbound, "OVN_Northbound"), place(northd.southbound, "OVN_Southbound"))
    assert version == ("" if compatible else schema["version"])
