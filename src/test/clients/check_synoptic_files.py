"""Compares what SynopticPy and MesoPy read from a node with the real files that were put.

python check_synoptic_files.py http://127.0.0.1:8080 FOLDER values|outage

The node has the MesoWest file; its peer b has the MADIS and IEM files, and is down for "outage".
"""

import csv
import gzip
import math
import os
import sys

import requests
from MesoPy import Meso, MesoPyError

base, folder, phase = sys.argv[1:]
get = requests.get


def redirected(url, *rest, **more):
    url = url.replace("https://api.synopticdata.com", base)
    assert url.startswith(base), url
    return get(url, *rest, **more)


requests.get = redirected
os.environ["SYNOPTIC_TOKEN"] = "any"  # validated on import
from synoptic.services import Latest, Metadata, NearestTime, SynopticAPIError, TimeSeries  # noqa: E402

meso = Meso(token="any")
meso.base_url = base + "/v2/"
MARCH = {"start": "201803150000", "end": "201803190000"}
RAW = {"token": "any", "vars": "air_temp", "units": "temp|F", "qc": "off"}


def mesowest():
    with gzip.open(f"{folder}/1.mesowest.out.gz", "rt") as file:
        rows = [line.split() for line in file][4:]
    return {(row[0], row[1]): float(row[6]) for row in rows if row and row[6] != "-9999.00"}


def iem():
    with open(f"{folder}/iem_asos.tsv") as file:
        rows = list(csv.DictReader((line for line in file if line[0] != "#"), delimiter="\t"))
    compact = str.maketrans(" ", "/", "-:")
    return {(row["station"], row["valid"].translate(compact)): float(row["tmpf"]) for row in rows if row["tmpf"] != "M"}


def values(frame):
    rows = frame.drop_nulls("value").select("stid", "date_time", "value").rows()
    found = {(stid.split("/")[-1], f"{time:%Y%m%d/%H%M}"): value for stid, time, value in rows}
    assert len(found) == len(rows), "rows are repeated"
    return found


def assert_error(text, **params):
    for call in (TimeSeries, meso.timeseries):
        try:
            call(token="any", **params)
        except (SynopticAPIError, MesoPyError) as error:
            assert text in str(error), error
            print(error)
        else:
            raise AssertionError(f"no error for {params}")


def check_values():
    expected = mesowest()
    assert values(TimeSeries(network="!0", **MARCH, **RAW).df()) == expected
    series = meso.timeseries(stid="wbb", **MARCH, **RAW)["STATION"][0]["OBSERVATIONS"]
    assert series["air_temp_set_1"] == [value for key, value in expected.items() if key[0] == "WBB"]
    official = values(TimeSeries(stid="kbff", hfmetars=False, **MARCH, **RAW).df())
    assert official == values(Latest(stid="kbff", hfmetars=False, **RAW).df()) == {("KBFF", "20180316/2208"): 33.08}

    unplaced = TimeSeries(stid=sorted({key[0] for key in iem()}), start="201403010000", end="201404050000", **RAW).df()
    assert values(unplaced) == iem() and math.isnan(unplaced["latitude"][0])

    twins = Latest(stid="wbb", **RAW).df().select("stid", "mnet_shortname", "value").rows()
    assert [row[:2] for row in twins] == [("153/WBB", "153"), ("MesoWest/WBB", "MesoWest")], twins
    assert twins[0][2] == expected["WBB", "20180316/2225"]
    for stid, _, value in twins:
        assert Latest(stid=stid, **RAW).df().select("stid", "value").rows() == [(stid, value)]
    for service in (Latest, Metadata):
        assert service(complete=True, **RAW).df().select("stid", "mnet_id").unique()["stid"].is_unique().all()
    print(len(expected), "MesoWest values,", len(iem()), "IEM values,", twins)

    options = ({"showemptyvars": True}, {"complete": True}, {"sensorvars": True}, {"sort": "-name"}, {"qc": True})
    for service, times in ((TimeSeries, MARCH), (Latest, {}), (NearestTime, {"attime": "200506210830"})):
        counts = {
            service(radius="40.7,-111.9,150", **times, **option).df()["value"].count()
            for option in ({}, {"showemptyvars": True, "showemptystations": True}, *options)
        }
        assert len(counts) == 1, (service, counts)
    assert_error("no variable 'air_tmp'", stid="wbb", vars="air_tmp", **MARCH)
    assert_error("applies only to", stid="wbb", all_reports=1, **MARCH)


def check_outage():
    years = {"stid": "wbb", "start": "200501010000", "end": "201901010000"}
    assert_error("cluster b", **years)
    local = {key: value for key, value in mesowest().items() if key[0] == "WBB"}
    assert values(TimeSeries(partial="allow", **years, **RAW).df()) == local
    assert meso.timeseries(partial="allow", **years)["SUMMARY"]["CLUSTERS"][0]["state"] == "UNREACHABLE"


{"values": check_values, "outage": check_outage}[phase]()
print(phase, "checked")
