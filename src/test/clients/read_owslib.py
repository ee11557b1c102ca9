"""Reads the stations of EdrIT with OWSLib, and validates what it gets.

python read_owslib.py http://127.0.0.1:8080/edr COVERAGEJSON_SCHEMA
"""
import json
import sys

import jsonschema
import owslib
import requests
from openapi_spec_validator import validate
from owslib.ogcapi.edr import EnvironmentalDataRetrieval
from referencing import Registry
from referencing.jsonschema import DRAFT7

LAB = "insitu-observations-lab"
with open(sys.argv[2], encoding="utf-8") as file:
    schema = json.load(file)
parts = Registry().with_resources((name, DRAFT7.create_resource(part)) for name, part in schema["$defs"].items())
coverage_json = jsonschema.Draft7Validator(schema, registry=parts)
edr = EnvironmentalDataRetrieval(sys.argv[1])

for link in edr.links:
    response = requests.get(link["href"], timeout=60)
    assert response.ok and response.headers["content-type"].startswith(link["type"]), link
    if link["rel"] == "service-desc":
        validate(response.json())
assert "/collections/{collectionId}/area" in edr.api()["paths"]
assert "http://www.opengis.net/spec/ogcapi-edr-1/1.1/conf/core" in edr.conformance()["conformsTo"]
assert {"insitu-observations", LAB} <= set(edr.data())
collection = edr.collection(LAB)
assert collection in edr.collections()["collections"]
assert collection["extent"]["spatial"]["bbox"] == [[0.1, 0, 30, 60]]
assert set(collection["data_queries"]) == {"locations", "position", "radius", "area"}


def query(kind, **options):
    """The values of each coverage, by parameter."""
    result = edr.query_data(LAB, kind, **options)
    coverage_json.validate(result)
    assert set(result["parameters"]) <= set(collection["parameter_names"])
    for coverage in result["coverages"]:
        times = coverage["domain"]["axes"]["t"]["values"]
        for name, array in coverage["ranges"].items():
            assert name in result["parameters"] and array["shape"] == [len(times)] == [len(array["values"])]
    return [{name: array["values"] for name, array in one["ranges"].items()} for one in result["coverages"]]


assert [one["id"] for one in edr.query_data(LAB, "locations", bbox=[29, -1, 31, 1])["features"]] == ["lab:MAST"]
assert query("locations/lab:MAST")[0]["present_weather_text"] == ['a "b"', None, None]
assert query("locations/lab:LOST") == [{"air_temperature": [5]}]
assert query("position", coords="POINT(30 0)", parameter_names=["air_temperature_10m"]) == [{"air_temperature_10m": [12, 22]}]
assert query("radius", coords="POINT(0 0)", within=25) == [{"air_temperature": [3]}, {"air_temperature": [None, 7.5]}]
assert query("area", coords="POLYGON((0 40,25 40,25 65,0 65,0 40))", datetime_="../2024-06-01T14:00:00+02:00") == [{"air_temperature": [1]}]
print("OWSLib:", owslib.__version__)
