"""Calls the computed services with SynopticPy, on the rows of SynopticServicesIT.

python services_synopticpy.py http://127.0.0.1:8080
"""

import os
import sys
from datetime import datetime

import requests

get = requests.get
requests.get = lambda url, *rest, **more: get(url.replace("https://api.synopticdata.com", sys.argv[1]), *rest, **more)

os.environ["SYNOPTIC_TOKEN"] = "any"
import synoptic  # noqa: E402

DAY = {"start": datetime(2018, 3, 16), "end": datetime(2018, 3, 17)}


def check(column, expected):
    assert column.drop_nulls().to_list() == expected, column


check(synoptic.Precipitation(stid=["asos", "gauge"], **DAY).df().sort("stid")["total"], [7.62, 18])
check(synoptic.Precipitation(stid="gauge", pmode="intervals", interval=12, **DAY).df().sort("interval")["total"], [12, 6])
check(synoptic.Precipitation(stid="gauge", pmode="last", accum_hours=[1, 6]).df()["total"], [4])

rain = synoptic.TimeSeries(stid="asos", precip=1, units="english", **DAY).df().sort("date_time")
check(rain.filter(variable="precip_accumulated", units="Inches")["value"], [0, 0.1, 0.3, 0.3])
dew = synoptic.TimeSeries(stid="air", vars="dew_point_temperature", **DAY).df().sort("date_time")
check(dew.filter(is_derived=True, units="Celsius")["value"], [0, 9.27])
check(synoptic.Latest(stid="air", vars=["air_temp", "wind_cardinal_direction"]).df()["value_string"], ["S"])

extremes = synoptic.Latest(stid="air", vars="air_temp", minmax=1).df()["minmax"].item()
assert extremes["air_temp_value_1"]["value_max_utc"] == [20], extremes
latency = synoptic.Latency(stid="late", stats="all", **DAY).df().sort("date_time")
check(latency["values"], [6, 5, 5])
print("SynopticPy: ok")
