"""Validates the description that a running node gives of itself, then makes every call in it by its examples.

python call_described.py http://127.0.0.1:8080
"""

import sys

import requests
from openapi_core import OpenAPI
from openapi_core.contrib.requests import RequestsOpenAPIRequest, RequestsOpenAPIResponse
from openapi_spec_validator import validate

base = sys.argv[1]
description = requests.get(base + "/openapi.json", timeout=60).json()
validate(description)
api = OpenAPI.from_dict({**description, "servers": [{"url": base}]})


def examples(call, place):
    """Examples of the parameters that go into the path or the query."""
    known = description["components"]["parameters"]
    given = [known[one["$ref"].split("/")[-1]] if "$ref" in one else one for one in call.get("parameters", [])]
    return {one["name"]: one["example"] for one in given if one["in"] == place and "example" in one}


made = 0
for path, calls in description["paths"].items():
    for method, call in calls.items():
        body = call.get("requestBody", {}).get("content", {}).get("application/json", {}).get("example")
        request = requests.Request(method.upper(), base + path.format(**examples(call, "path")), params=examples(call, "query"), json=body)
        if "$ref" in call.get("requestBody", {}):
            content = description["components"]["requestBodies"][call["requestBody"]["$ref"].split("/")[-1]]["content"]
            kind = next(iter(content))
            request.data = content[kind]["example"].encode()
            request.headers["content-type"] = kind
        prepared = request.prepare()
        api.validate_request(RequestsOpenAPIRequest(prepared))
        with requests.Session() as session, session.send(prepared, stream=True, timeout=60) as answer:
            assert answer.status_code == (200 if "200" in call["responses"] else 204), (prepared.url, answer.text)
            if not answer.headers.get("content-type", "").startswith("text/event-stream"):  # that has no end
                api.validate_response(RequestsOpenAPIRequest(prepared), RequestsOpenAPIResponse(answer))
        made += 1
print(f"openapi-core: {made} calls")
