"""Reads a running node with MesoPy, and compares what it sees with what was put.

python read_mesopy.py http://127.0.0.1:8080
"""

import sys

from MesoPy import Meso, MesoPyError

meso = Meso(token="any")
meso.base_url = sys.argv[1] + "/v2/"

series = meso.timeseries(stid="kslc", start="201803162200", end="201803162300", units="temp|F,speed|kts")
observed = series["STATION"][0]["OBSERVATIONS"]
assert observed["date_time"] == ["2018-03-16T22:20:00Z", "2018-03-16T22:40:00Z"], observed
assert observed["air_temp_set_1"] == [50.0, None] and observed["wind_speed_set_1"] == [10.0, 0.0], observed
assert series["UNITS"]["air_temp"] == "Fahrenheit", series["UNITS"]

latest = meso.latest(stid=["kslc", "wbb"])["STATION"]
assert [station["STID"] for station in latest] == ["KSLC", "WBB"], latest
nearest = meso.attime(state="ut", attime="201803162230", within="30", vars="air_temp")["STATION"]
assert nearest[0]["OBSERVATIONS"]["air_temp_value_1"]["value"] == 10.0, nearest
assert {station["STID"] for station in meso.metadata(radius=["wbb", 10])["STATION"]} == {"KSLC", "WBB"}
assert meso.variables()["VARIABLES"] and meso.networks()["MNET"] and len(meso.networktypes()["MNETCAT"]) == 14

assert meso.latest(stid="nope") is None
try:
    meso.climatology(stid="kslc", startclim="04310000", endclim="04270000")
    raise AssertionError("April has 30 days")
except MesoPyError:
    pass
print(f"MesoPy: {len(latest)} stations")
