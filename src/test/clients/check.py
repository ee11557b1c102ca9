"""Reads a running node with erddapy, pandas and xarray, and compares what they see.

python check.py http://127.0.0.1:8080
"""

import sys
from types import SimpleNamespace

import pandas as pd

# On import, this module of erddapy downloads the short names of public servers from GitHub.
sys.modules["erddapy.servers.servers"] = SimpleNamespace(servers={})
from erddapy import ERDDAP  # noqa: E402

base = sys.argv[1]
node = ERDDAP(server=base + "/erddap", protocol="tabledap")
found = pd.read_csv(node.get_search_url(search_for="observations", response="csv"))
assert "observations" in set(found["Dataset ID"]), found
assert node.get_var_by_attr(dataset_id="observations", standard_name="air_temperature") == ["air_temperature"]

node.dataset_id = "observations"
node.variables = ["network", "station", "time", "latitude", "air_temperature"]
node.constraints = {"station=": "S7", "time>=": "2018-03-02"}
rows = node.to_pandas(index_col="time (UTC)", parse_dates=True)
assert len(rows) > 100 and rows.index.min() >= pd.Timestamp("2018-03-02", tz="UTC"), rows
values = rows["air_temperature (degree_C)"]
assert values.isna().any() and -20 < values.mean() < 40, values.describe()
print(f"pandas: {len(rows)} rows")

series = node.to_xarray()
assert series.sizes["obs"] == len(rows), series
# networks give the order of the one, times that of the other
assert abs(float(series["air_temperature"].mean()) - values.mean()) < 1e-9
print(f"xarray: {series.sizes['obs']} rows")
