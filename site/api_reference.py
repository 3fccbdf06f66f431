"""Writes an OpenAPI document as Markdown, so that the site's search finds its calls, fields and codes."""

import json
import re

LIMITS = {
    "default": "Default",
    "minimum": "Minimum",
    "maximum": "Maximum",
    "maxLength": "Maximum length",
    "minItems": "Minimum items",
    "maxItems": "Maximum items",
}
VALUES = {"enum": "Values", "x-extensible-enum": "Known values", "examples": "Example"}
LARGEST_INTEGER = 2**63 - 1
NAMED_PAGE = re.compile(r"(?<= )docs/([\w/-]+\.md(#[\w-]+)?)")


def render(service, document):
    return NAMED_PAGE.sub(r"[\g<0>](../\1)", "\n\n".join(blocks(service, document)))


def blocks(service, document):
    # The search lists guides before the many sections of a reference.
    yield "---\nsearch:\n  boost: 0.5\n---"
    yield f"# {service.capitalize()} API reference"
    yield document["info"]["description"]
    yield f"To generate a client, download [{service}.json](../../openapi/{service}.json)."
    yield "## Authentication"
    yield table(
        ["scheme", "header", "meaning"],
        [
            [name, f"`{scheme.get('name', 'Authorization: Bearer')}`", scheme["description"]]
            for name, scheme in document["components"]["securitySchemes"].items()
        ],
    )
    for subject, calls in sorted(calls_by_subject(document).items()):
        yield f"## {subject.capitalize()}"
        for title, operation in calls:
            yield f"### {title}"
            yield from call(operation)
    yield "## Schemas"
    for name, schema in sorted(document["components"]["schemas"].items()):
        yield f'<h3 id="schema-{name}">{name}</h3>'
        yield meaning(schema)
        yield fields(schema) or type_of(schema)


def calls_by_subject(document):
    """The subject is a declared tag, or else the first part of the path."""
    subjects = {}
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            subject = operation["tags"][0] if "tags" in document else path.removeprefix("/api").split("/")[1]
            subjects.setdefault(subject, []).append((f"{method.upper()} {path}", operation))
    return subjects


def call(operation):
    summary = sentence(operation["summary"])
    yield summary
    yield operation.get("description", "").removeprefix(summary)
    if schemes := [credentials(*scheme) for choice in operation.get("security", []) for scheme in choice.items()]:
        yield f"**[Authentication](#authentication):** {', or '.join(schemes)}."
    yield table(["parameter", "in", "type", "meaning"], [parameter(each) for each in operation.get("parameters", [])])
    body = operation.get("requestBody", {})
    yield body.get("description", "")
    for media_type, content in body.get("content", {}).items():
        yield f"**Request body** (`{media_type}`): {type_of(content.get('schema', {}))}"
        yield fields(content.get("schema", {}))
        if "example" in content:
            yield example(content["example"])
    yield table(["status", "body", "meaning"], [response(*each) for each in operation["responses"].items()])


def credentials(scheme, roles):
    return f"{scheme} with the role {codes(roles)}" if roles else scheme


def parameter(declared):
    name, schema = label(declared["name"], declared.get("required")), declared["schema"]
    return [name, declared["in"], type_of(schema), meaning(schema | declared)]


def response(status, declared):
    bodies = [
        type_of(content["schema"]) if media_type.endswith("json") else f"`{media_type}`"
        for media_type, content in declared.get("content", {}).items()
    ]
    headers = [f"Header `{name}`: {meaning(header)}" for name, header in declared.get("headers", {}).items()]
    return [status, ", ".join(bodies), "<br>".join([declared["description"], *headers])]


def example(value):
    if isinstance(value, str):
        return f"```\n{value}\n```"
    return f"```json\n{json.dumps(value, indent=2, ensure_ascii=False)}\n```"


def fields(schema):
    rows = [
        [label(name, name in schema.get("required", [])), type_of(field), meaning(field)]
        for name, field in schema.get("properties", {}).items()
    ]
    return table(["field", "type", "meaning"], rows)


def label(name, required):
    return f"`{name}` <br><small>required</small>" if required else f"`{name}`"


def type_of(schema):
    if "$ref" in schema:
        name = schema["$ref"].rpartition("/")[2]
        return f"[{name}](#schema-{name})"
    if "oneOf" in schema:
        return " or ".join(type_of(choice) for choice in schema["oneOf"])
    if isinstance(schema.get("type"), list):
        return " or ".join(type_of(schema | {"type": choice}) for choice in schema["type"])
    if schema.get("type") == "array":
        return f"array of {type_of(schema.get('items', {}))}"
    if schema.get("type") == "object" and isinstance(schema.get("additionalProperties"), dict):
        return f"map of {type_of(schema['additionalProperties'])}"
    return "bytes" if schema.get("format") == "binary" else schema.get("type", "any")


def meaning(schema):
    limits = [
        f"{name}: {codes([schema[key]])}."
        for key, name in LIMITS.items()
        if key in schema and schema[key] != LARGEST_INTEGER
    ]
    element = schema.get("items", schema)
    values = [f"{name}: {codes(element[key])}." for key, name in VALUES.items() if key in element]
    return " ".join([sentence(schema.get("description", "")), *limits, *values])


def sentence(text):
    return text.removesuffix(".") + "." if text else ""


def codes(values):
    return ", ".join(f"`{value if isinstance(value, str) else json.dumps(value)}`" for value in values)


def table(headings, rows):
    lines = [headings, ["---"] * len(headings), *rows] if rows else []
    return "\n".join(" | ".join(cell.replace("|", r"\|").replace("\n", " ") for cell in line) for line in lines)
