# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Settings that the server accepts but the deployment cannot carry out are reported before they are written."""

from __future__ import annotations

import json
import subprocess
import time

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model import northbound as nb
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import CENTRAL_OWNER
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.northd import Northd
from ...support.servers import SCHEMAS, Server
from ..conftest import Database

pytestmark = pytest.mark.each_release

TEMPLATE = {"template": True, "address-family": "ipv4"}
SESSION = {"logical_port": "up", "dst_ip": "198.18.1.1"}
ROUTE = {"ip_prefix": "0.0.0.0/0", "nexthop": "198.18.1.1", "bfd": SESSION}
PORT = {"name": "up", "mac": "00:16:3e:00:00:01", "networks": ["198.18.1.2/24"]}
ROUTER = {"name": "r0", "ports": [{**PORT, "gateway_chassis": [{"chassis_name": "c1", "priority": 1}]}]}


def warnings(result):
    return " ".join(result.get("warnings", ()))


def test_key_of_a_newer_release_warns_with_the_former_name(database):
    is_old = "Sample" not in database.server.session().schema.tables
    said = warnings(database.task(nb.NB_GLOBAL, options={"ic-route-denylist": "10.0.0.0/8"}))
    assert ("24.09" in said and "ic-route-blacklist" in said) if is_old else not said
    assert not warnings(database.task(nb.NB_GLOBAL, options={"ic-route-blacklist": "10.0.0.0/8"}))


def test_undefined_template_variable_warns(database):
    balancer = {"name": "lb", "vips": {"^VIP:80": "^POOL"}, "options": TEMPLATE}
    database.task(nb.CHASSIS_TEMPLATE_VAR, chassis="c1", variables={"VIP": "10.0.0.1"})
    [warning] = database.task(nb.LOAD_BALANCER, check=True, **balancer)["warnings"]
    assert warning.startswith("vips: ") and "variable POOL" in warning
    with pytest.raises(InvalidInput, match="POOL"):
        database.task(nb.LOAD_BALANCER, strict=True, **balancer)
    variables = [{"chassis": "c2", "variables": {"POOL": "10.0.0.2:80"}}]
    assert not warnings(database.topology({"load_balancers": [balancer], "chassis_template_vars": variables}))


@pytest.mark.parametrize("vips", [{"^NODE-IP:80": "^POOL"}, {"^VIP:80": "^POOL,^NODE-IP:80"}])
def test_invalid_template_variable_name_is_rejected(database, vips):
    with pytest.raises(InvalidInput, match="^vips: .*'NODE-IP'"):
        database.task(nb.LOAD_BALANCER, name="lb", vips=vips, options=TEMPLATE)


@pytest.mark.parametrize(
    "vips, suggestion",
    [
        ({"16::1:8080": "fd42::5:80"}, "[16::1]:8080"),
        ({"fd42::80": "fd42::5"}, None),
        ({"[fd42::1:1]:80": "[fd42::5:2]:80"}, None),
        ({"fd42::1:a": "fd42::5:80"}, None),
    ],
)
def test_ipv6_vip_that_looks_like_it_has_a_port_warns(database, vips, suggestion):
    said = warnings(database.task(nb.LOAD_BALANCER, name="lb", protocol="tcp", vips=vips))
    assert suggestion in said if suggestion else not said


def test_bracketed_ipv4_listen_address_is_accepted(database):
    database.task(nb.NB_GLOBAL)
    database.task(nb.CONNECTION, target="pssl:16641:[127.0.0.1]")
    assert database.row("Connection")["target"] == "pssl:16641:[127.0.0.1]"


def test_schema_older_than_the_minimum_names_the_required_release(short_path, schema_root):
    schema = json.loads((schema_root / SCHEMAS["OVN_Northbound"]).read_text())
    del schema["tables"]["ACL"]["columns"]["label"], schema["cksum"]
    (short_path / "schema").write_text(json.dumps({**schema, "version": "5.31.0"}))
    subprocess.run(["ovsdb-tool", "create", short_path / "old", short_path / "schema"], check=True)
    old = Database(Server(short_path, schema_root, "OVN_Northbound", short_path / "old"))
    try:
        old.task(nb.LOGICAL_SWITCH, name="s")
        with pytest.raises(InvalidInput, match="label.*22.03"):
            old.task(nb.ACL, switch="s", direction="to-lport", priority=1, match="ip4", action="drop")
    finally:
        old.server.stop()


@pytest.fixture
def southbound(database, short_path, schema_root):
    """A southbound database with the RBAC permissions that this release's ovn-northd creates."""
    northd = Northd(database.server, short_path, schema_root)
    for _attempt in range(1500):
        if permissions(northd.southbound):
            break
        time.sleep(0.02)
    yield northd.southbound
    northd.stop()


def permissions(southbound):
    rows = southbound.session().read([op.select("RBAC_Permission", [], ["table", "authorization"])])[0]
    return {row["table"]: row["authorization"] for row in rows}


def listen(southbound, role, owner=CENTRAL_OWNER):
    """Create the listener row of a TLS site, and return the module options that name the database."""
    subprocess.run(
        [
            "ovn-sbctl",
            f"--db={southbound.endpoint}",
            "--id=@c",
            "create",
            "Connection",
            'target="pssl:6642"',
            f'role="{role}"',
            f"external_ids:overlay_owner={owner}",
            "--",
            "set",
            "SB_Global",
            ".",
            "connections=@c",
        ],
        check=True,
    )
    return {"sb_connection": [southbound.endpoint]}


def test_bfd_route_is_rejected_where_rbac_keeps_it_inactive(database, southbound):
    options = listen(southbound, "ovn-controller")
    whole = {"routers": [{**ROUTER, "static_routes": [ROUTE]}], nb.BFD.plural: [SESSION]}
    if not southbound.session().schema.column("BFD", "chassis_name"):
        assert not warnings(database.topology(whole, **options))
        return
    with pytest.raises(InvalidInput, match=r"static_routes\[0\].bfd: .*ovn_rbac: false"):
        database.topology(whole, **options)
    database.topology({"routers": [ROUTER]})
    assert "ovn_rbac: false" in warnings(database.task(nb.BFD, **SESSION, **options))
    with pytest.raises(InvalidInput, match="^bfd: .*ovn_rbac: false"):
        database.task(nb.STATIC_ROUTE, router="r0", **ROUTE, **options)
    assert not database.count("Logical_Router_Static_Route")

    listen(southbound, "ovn-controller", owner="others")
    assert "RBAC" in warnings(database.task(nb.STATIC_ROUTE, check=True, router="r0", **ROUTE, **options))
    listen(southbound, "")
    assert not warnings(database.task(nb.STATIC_ROUTE, router="r0", **ROUTE, **options))


def test_bfd_on_a_gateway_router_is_accepted(database, southbound):
    router = {"name": "r0", "options": {"chassis": "c1"}, "ports": [PORT], "static_routes": [ROUTE]}
    assert not warnings(database.topology({"routers": [router], nb.BFD.plural: [SESSION]}, **listen(southbound, "ovn-controller")))


def test_route_learning_without_permission_warns_on_a_managed_site(database, southbound, short_path):
    listen(southbound, "ovn-controller")
    database.task(nb.CONNECTION, target="pssl:6641", owner=CENTRAL_OWNER)
    (short_path / "ovnnb_db.sock").symlink_to(database.server.socket)
    (short_path / "ovnsb_db.sock").symlink_to(southbound.socket)
    result = database.task(
        nb.LOGICAL_ROUTER, name="r0", options={"dynamic-routing": True}, nb_connection=[f"unix:{short_path}/ovnnb_db.sock"]
    )
    blocked = "Learned_Route" in southbound.session().schema.tables.keys() - permissions(southbound).keys()
    assert ("ovn_rbac: false" in warnings(result)) == blocked
    assert "sb_connection" not in warnings(result)
