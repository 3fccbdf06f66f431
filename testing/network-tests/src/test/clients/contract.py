"""What the contract test knows beyond the documents. Schemathesis loads it before it reads one."""

import json
import re
from pathlib import Path

import schemathesis

# By a document's title: values of parameters, fields and bodies that exist in the network. Made-up ones would end each request at
# its first check.
KNOWN = json.loads(Path("known.json").read_text())

MAX_MEMO_BYTES = 256
MANY_BLOCKS = range(3, 1001)
VALIDATOR_KEY = "validator1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqn0fa2f"


@schemathesis.hook
def before_load_schema(context, raw_schema):
    """Demands that every status is documented, and lets requests name what exists."""
    known = KNOWN[raw_schema["info"]["title"]]
    # The services of this release may send only the listed states and codes.
    for schema in raw_schema["components"]["schemas"].values():
        for field in schema.get("properties", {}).values():
            if "x-extensible-enum" in field:
                field["enum"] = field["x-extensible-enum"] + ([None] if "null" in field["type"] else [])
    for item in raw_schema["paths"].values():
        for operation in item.values():
            # It would permit any status.
            operation["responses"].pop("default")
            # The HTTP server refuses such a request line itself, without a body.
            operation["responses"]["414"] = {"description": "URI too long"}
            # A server must ignore a preference that it does not understand (RFC 7240), so no value is invalid.
            operation["parameters"] = [each for each in operation.get("parameters", []) if each["name"] != "Prefer"]
            for parameter in operation["parameters"]:
                choose(parameter["name"], parameter["schema"], known)
            for media_type, media in operation.get("requestBody", {}).get("content", {}).items():
                # RestToolsIT runs the examples, with addresses and cards that exist.
                media.pop("example", None)
                choose(media_type, media["schema"], known)
                choose_fields(media["schema"], raw_schema, known)


def choose_fields(schema, document, known):
    if "$ref" in schema:
        choose_fields(document["components"]["schemas"][schema["$ref"].rsplit("/", 1)[1]], document, known)
    for form in schema.get("oneOf", []):
        choose_fields(form, document, known)
    for name, field in schema.get("properties", {}).items():
        choose(name, field, known)
        choose_fields(field.get("items", {}), document, known)


def choose(name, schema, known):
    if name in known:
        target = schema.get("items", schema)
        target.pop("pattern", None)
        target.pop("examples", None)
        target["enum"] = known[name] + ([None] if "null" in target.get("type", []) else [])


@schemathesis.hook
def filter_body(context, body):
    """Passes over white space alone, which counts as no body."""
    return not isinstance(body, bytes) or bool(body.strip())


@schemathesis.hook
def before_call(context, case, kwargs):
    """Keeps to what JSON Schema cannot express, and spares the miners."""
    if isinstance(case.body, (dict, list)):
        case.body = fit(case.body)
    if "nodeKey" in (case.path_parameters or {}):
        case.path_parameters["nodeKey"] = fit_node_key(case.path_parameters["nodeKey"])


def fit(value):
    if isinstance(value, dict):
        return {name: FITTING.get(name, lambda each: each)(fit(each)) for name, each in value.items()}
    if isinstance(value, list):
        return [fit(each) for each in value]
    # 1.0 is no integer here.
    return int(value) if isinstance(value, float) and value.is_integer() else value


def fit_memo(memo):
    """A memo is limited in bytes."""
    if not isinstance(memo, str):
        return memo
    return memo.encode("utf-8", "surrogatepass")[:MAX_MEMO_BYTES].decode("utf-8", "ignore")


def fit_blocks(blocks):
    """To mine hundreds of blocks would take the time of all other requests."""
    return MANY_BLOCKS[0] if blocks in MANY_BLOCKS else blocks


def fit_node_key(key):
    """A key in the form validator1… ends with a checksum."""
    if re.fullmatch("validator1[ac-hj-np-z02-9]{59}", str(key)):
        return VALIDATOR_KEY
    if re.fullmatch("VALIDATOR1[AC-HJ-NP-Z02-9]{59}", str(key)):
        return VALIDATOR_KEY.upper()
    return key


FITTING = {"memo": fit_memo, "blocks": fit_blocks}
