"""Calls the computed services with MesoPy, on the rows of SynopticServicesIT.

python services_mesopy.py http://127.0.0.1:8080
"""

import sys

from MesoPy import Meso

meso = Meso(token="any")
meso.base_url = sys.argv[1] + "/v2/"
DAY = {"start": "201803160000", "end": "201803170000"}
NOON = {"stid": "air", "startclim": "03161200", "endclim": "03161300"}


def check(response, path, expected):
    found = response["STATION"][0]
    for key in path.split("."):
        found = found[int(key) if key.isdigit() else key]
    assert found == expected, (path, response)


check(meso.precip(stid="asos", units="precip|in", **DAY), "OBSERVATIONS.total_precip_value_1", 0.3)
check(meso.precip(stid="gauge", pmode="last", accum_hours=[12, 24], **DAY), "OBSERVATIONS.precipitation.0.total", 6)
check(meso.timeseries(stid="asos", precip=1, **DAY), "OBSERVATIONS.precip_accumulated_set_1d.5", 7.62)
check(meso.time_stats(stid="air", type="all", units="temp|F", **DAY), "STATISTICS.air_temp_set_1.maximum", 68)
check(meso.climatology(**NOON), "OBSERVATIONS.air_temp_set_1", [-10, 10])
check(meso.climate_stats(type="min", **NOON), "STATISTICS.air_temp_set_1.minimum", -10)
check(meso.latency(stid="late", stats="max", **DAY), "LATENCY.values", [6, 5, 5])
check(meso.latest(stid="air", minmax=1), "MINMAX.air_temp_value_1.value_max_utc", [20])
check(meso.latest(stid="air", vars="dew_point_temperature"), "OBSERVATIONS.dew_point_temperature_value_1d.value", 9.27)
print("MesoPy: ok")
