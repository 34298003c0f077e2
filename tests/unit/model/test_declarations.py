# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The declarations of tables agree with the schema, and with the documentation of their modules."""

from __future__ import annotations

import ast
import json
import re

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.doc_fragments.server_tls import ModuleDocFragment as SERVER_TLS
from ansible_collections.overlay.ovn.plugins.module_utils.input.table_arguments import own_arguments, table_arguments
from ansible_collections.overlay.ovn.plugins.module_utils.model import northbound as nb
from ansible_collections.overlay.ovn.plugins.module_utils.model.entry_schema import children_of
from ansible_collections.overlay.ovn.plugins.module_utils.model.rows import Ref, row
from ansible_collections.overlay.ovn.plugins.module_utils.model.table import Option

from ...conftest import CHECKOUT
from ...support.servers import SCHEMAS
from ...tools.table_skeleton import skeleton

pytestmark = pytest.mark.each_release
FILES = {file.stem: file.read_text() for file in sorted((CHECKOUT / "plugins" / "modules").glob("[!_]*.py"))}
# The module of each table that has one; nb_connection does more than table_task().
MODULES = {name: getattr(nb, table) for name, text in FILES.items() for table in re.findall(r"table_task\((?:\w+\.)?(\w+)\)", text)}
MODULES["nb_connection"] = nb.CONNECTION
# Texts in which OVN takes anything.
ANY_TEXT = {
    "ACL.name", "NB_Global.name", "Sample_Collector.name", "SSL.ssl_ciphers", "SSL.ssl_ciphersuites", "Logical_Router_Policy.chain",
    "Logical_Router_Policy.jump_chain", "Logical_Router_Static_Route.route_table",
}
# Columns that no task sets: one follows from the key, and nexthops has taken the place of the other.
NO_OPTION = {"Gateway_Chassis.name", "Logical_Router_Policy.nexthop"}
# The columns and values of OVN 26.09 that no module supports.
OMITTED_COLUMNS = {"Address_Set.options"}
OMITTED_CHOICES = {"vtap"}
TYPES = {"string": "str", "integer": "int", "boolean": "bool", "uuid": "str"}


@pytest.fixture
def schema(schema_root) -> dict:
    return json.loads((schema_root / SCHEMAS["OVN_Northbound"]).read_text())["tables"]


def described(schema: dict, name: str) -> dict:
    """What the schema says of a table; a test is skipped when the release has no such table, and should have none."""
    if name not in schema and nb.TABLES[name].since:
        pytest.skip(f"{name} came with OVN {nb.TABLES[name].since}")
    assert name in schema, f"This release has no table {name}. Correct the name, or say since=RELEASE."
    return schema[name]


def wanted_type(option: Option, kind: dict, key: dict) -> str:
    """The type that an option has whose column is of this kind."""
    if "value" in kind or option.inline:
        return "dict"
    if kind.get("max") == "unlimited":
        return "list"
    several = option.refers and len(nb.TABLES[option.refers].key) > 1
    return "dict" if several else TYPES[key["type"]]


@pytest.mark.parametrize("name", nb.TABLES)
def test_every_option_is_a_column_of_the_right_type(schema, name):
    table, columns = nb.TABLES[name], described(schema, name)["columns"]
    for option in table.options:
        if option.target not in columns:
            assert option.since, f"This release has no column {option.target} in {name}. Correct the name, or say since=RELEASE."
            continue
        kind = columns[option.target]["type"]
        kind = kind if isinstance(kind, dict) else {"key": kind}
        key = kind["key"] if isinstance(kind["key"], dict) else {"type": kind["key"]}
        wanted = wanted_type(option, kind, key)
        assert ("str" if option.type == "path" else option.type) == wanted, f"Give {name}.{option.name} the type {wanted}."
        assert option.refers == key.get("refTable", ""), f"Give {name}.{option.name} refers={key.get('refTable', '')!r}."
        if wanted != "dict":
            choices = set(key.get("enum", ["set", []])[1]) - OMITTED_CHOICES
            assert choices <= set(option.choices), f"Give {name}.{option.name} all choices: {key['enum'][1]}."


@pytest.mark.parametrize("name", nb.TABLES)
def test_every_parent_holds_the_table(schema, name):
    described(schema, name)
    for parent in nb.TABLES[name].parents:
        column = schema[parent.table]["columns"][parent.column]["type"]
        assert column["key"]["refTable"] == name, f"{parent.table}.{parent.column} holds no {name}. See make table NAME={name}."
    assert bool(nb.TABLES[name].parents) or schema[name].get("isRoot") or _is_inline(name), f"Say where {name} hangs: parents=."


def _is_inline(name: str) -> bool:
    return any(option.refers == name for table in nb.TABLES.values() for option in table.options)


@pytest.mark.parametrize("name", nb.TABLES)
def test_a_name_that_no_index_guards_is_declared_ambiguous(schema, name):
    table = nb.TABLES[name]
    if table.key == ("name",):
        wanted = ["name"] not in described(schema, name).get("indexes", [])
        assert table.ambiguous == wanted, f"Declare {name} with ambiguous={wanted}: it says whether two rows can have one name."


@pytest.mark.parametrize("name", nb.TABLES)
def test_a_key_that_no_index_guards_counts_within_its_parent(schema, name):
    table = nb.TABLES[name]
    is_indexed = any(set(index) <= set(table.key) for index in described(schema, name).get("indexes", []))
    wanted = bool(table.parents and table.key and not is_indexed)
    assert table.key_within_parent == wanted, f"Declare {name} with key_within_parent={wanted}: whether two parents can each have the same."


@pytest.mark.parametrize("name", nb.TABLES)
def test_every_text_is_checked(name):
    table = nb.TABLES[name]
    texts = [option for option in table.options if (option.elements or option.type) == "str"]
    names = {mentions.column for mentions in table.mentions}
    unchecked = {f"{name}.{each.name}" for each in texts if not (each.check or each.choices or each.refers or each.target in names)} - ANY_TEXT
    assert not unchecked, f"Give {', '.join(sorted(unchecked))} a check= of model/values.py; where OVN takes any text, name it in ANY_TEXT here."


@pytest.mark.parametrize("name", nb.TABLES)
def test_no_column_is_forgotten(schema, name):
    table = nb.TABLES[name]
    known = {*table.by_column, *table.volatile, *children_of(table)}
    left = {f"{name}.{column}" for column in described(schema, name)["columns"].keys() - known} - NO_OPTION - OMITTED_COLUMNS
    assert not left, f"Make {', '.join(sorted(left))} an Option, or volatile where OVN writes it, or declare what hangs there."


def test_every_declaration_is_among_the_tables():
    texts = [file.read_text() for file in (CHECKOUT / "plugins/module_utils/model/nb").glob("*.py")]
    left = {name for text in texts for name in re.findall(r'= Table\(\s*"(\w+)"', text)} - nb.TABLES.keys()
    assert not left, f"Import {', '.join(sorted(left))} in model/northbound.py, and name it in TABLES there."


@pytest.mark.parametrize("name", MODULES)
def test_the_modules_of_a_row_and_of_its_parent_lead_to_each_other(name):
    for other in (each for each, table in MODULES.items() if table.name in MODULES[name].hung_in):
        for here, there in ((name, other), (other, name)):
            if f"  - module: overlay.ovn.{there}\n" not in FILES[here]:
                pytest.fail(f"Name overlay.ovn.{there} under seealso in plugins/modules/{here}.py.")


@pytest.mark.parametrize("name", nb.TABLES)
def test_the_documentation_of_topology_says_where_rows_stand(name):
    table = nb.TABLES[name]
    keys = [table.plural, *(parent.column for parent in table.parents if parent.column not in nb.TABLES[parent.table].contains)]
    left = [key for key in keys if key and f"V({key})" not in FILES["topology"]]
    assert not left, f"Name V({left[0]}) in the description of the option topology, in plugins/modules/topology.py."


@pytest.mark.parametrize("name", MODULES)
def test_every_option_is_documented_with_its_choices(name):
    found = {node.targets[0].id: node.value.value for node in ast.parse(FILES[name]).body
             if isinstance(node, ast.Assign) and isinstance(node.value, ast.Constant)}
    documented = yaml.safe_load(SERVER_TLS.DOCUMENTATION if name == "nb_ssl" else found["DOCUMENTATION"])["options"]
    table = MODULES[name]
    parents = {parent.option for parent in table.parents if parent.option}
    spec = {option: table_arguments(table)[option] for option in {*own_arguments(table), *table.contains, *parents}}
    assert_documented(documented, spec)


def assert_documented(documented: dict, spec: dict) -> None:
    assert set(documented) == set(spec), "Document the options of the declaration, and no others."
    for option, wanted in spec.items():
        for word in ("type", "elements", "choices", "required"):
            assert documented[option].get(word) == wanted.get(word), (
                f"{option}: the declaration has {word}: {wanted.get(word)}. If no other test here says that it is wrong, document it so.")
        assert_documented(documented[option].get("suboptions", {}), wanted.get("options", {}))


def test_a_row_has_the_same_uuid_everywhere_and_for_ever():
    switch = Ref(nb.LOGICAL_SWITCH, ("sw0",))
    assert switch.uuid == Ref(nb.LOGICAL_SWITCH, ("sw0",)).uuid == "40c0511c-8158-5058-9e10-e5e19ba4614d"
    assert switch.uuid != Ref(nb.LOGICAL_ROUTER, ("sw0",)).uuid


def test_what_is_unset_in_a_key_is_one_however_it_is_written():
    router = Ref(nb.LOGICAL_ROUTER, ("r0",))
    short = row(nb.STATIC_ROUTE, ("0.0.0.0/0", "10.0.0.1"), parent=router)
    long = row(nb.STATIC_ROUTE, ("0.0.0.0/0", "10.0.0.1", "", None), parent=router)
    assert short.ref == long.ref and short.ref.uuid == long.ref.uuid
    other = row(nb.STATIC_ROUTE, ("0.0.0.0/0", "10.0.0.1"), parent=Ref(nb.LOGICAL_ROUTER, ("r1",)))
    assert other.ref.uuid != short.ref.uuid


@pytest.mark.parametrize("name", nb.TABLES)
def test_a_new_declaration_begins_with_what_the_schema_says(schema_root, schema, name):
    described(schema, name)
    call = ast.parse(skeleton(json.loads((schema_root / SCHEMAS["OVN_Northbound"]).read_text()), name)).body[0].value
    given = {each.arg: getattr(each.value, "elts", True) for each in call.keywords}
    columns = {each.args[0].value for each in given["options"] if isinstance(each, ast.Call)}
    if nb.TABLES[name].key == ("name",):
        assert all(getattr(nb.TABLES[name], word) == (word in given) for word in ("ambiguous", "key_within_parent")), (
            f"Declare ambiguous and key_within_parent as make table NAME={name} prints them.")
    assert {option.target for option in nb.TABLES[name].options if not option.since} - {"external_ids"} <= columns
    assert {parent.table for parent in nb.TABLES[name].parents} <= {each.args[0].value for each in given.get("parents", [])}
