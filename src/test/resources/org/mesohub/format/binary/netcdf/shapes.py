"""Writes the invented files beside this script, in each CF representation of one time series.

Run it in this folder with xarray and netCDF4 installed.
"""
import gzip
import os

import netCDF4
import numpy as np
import pandas as pd
import xarray as xr

TIMES = pd.date_range("2024-05-01", periods=3, freq="6h")
VALUES = np.array([[1.5, 2.5, 3.5], [4.5, np.nan, 6.5]], "f4")
AIR = {"standard_name": "air_temperature", "units": "degC"}
STATIONS = {
    "id": ("station", ["A", "Bø"], {"cf_role": "timeseries_id"}),
    "lon": ("station", [248.1, 10.0], {"units": "degrees_east"}),
}


def compress(path):
    with open(path, "rb") as plain, open(path + ".gz", "wb") as packed:
        packed.write(gzip.compress(plain.read(), mtime=0))
    os.remove(path)


def save(name, data, classic=True, **options):
    for suffix, kind in [("4", "NETCDF4")] + [("3", "NETCDF3_CLASSIC")] * classic:
        path = f"{name}{suffix}.nc"
        data.to_netcdf(path, format=kind, **options)
        compress(path)


array = xr.Dataset({"x": (("station", "time"), VALUES, AIR)}, {"time": TIMES, **STATIONS})
save("orthogonal", array)
save("transposed", array.transpose(), unlimited_dims=["time"])
save("chunked", array, False, encoding={"x": {"zlib": True, "chunksizes": (2, 2)}})

padded = np.stack([TIMES.values, pd.DatetimeIndex([TIMES[0], TIMES[2], pd.NaT]).values])
save("incomplete", xr.Dataset(
    {"x": (("station", "obs"), np.array([VALUES[0], [4.5, 6.5, np.nan]], "f4"), AIR)},
    {"time": (("station", "obs"), padded), **STATIONS}),
    encoding={"time": {"dtype": "f8"}})
save("indexed", xr.Dataset(
    {"x": ("obs", np.array([1.5, 4.5, 2.5, 6.5, 3.5], "f4"), AIR),
     "index": ("obs", [0, 1, 0, 1, 0], {"instance_dimension": "station"})},
    {"time": ("obs", TIMES[[0, 0, 1, 2, 2]]), **STATIONS}))
save("contiguous", xr.Dataset(
    {"x": ("obs", np.array([1.5, 2.5, 3.5, 4.5, 6.5, np.nan], "f4"), AIR),
     "size": ("station", [3, 2], {"sample_dimension": "obs"})},
    {"time": ("obs", list(TIMES[[0, 1, 2, 0, 2]]) + [pd.NaT]), **STATIONS}),
    encoding={"time": {"dtype": "f8"}})

months = pd.date_range("2024-01-01", periods=3, freq="MS")
monthly = xr.Dataset(
    {"station": "A",
     "bnds": (("time", "nv"), np.stack([months[:2], months[1:]], 1)),
     "pr": ("time", [10.0, 20.0], {"standard_name": "precipitation_amount", "units": "kg m-2",
                                   "cell_methods": "time: sum"}),
     "tx": ("time", [25.0, 55.0], {**AIR, "cell_methods": "time: maximum",
                                   "ancillary_variables": "tx_qc"}),
     "tx_qc": ("time", np.array([0, 1], "i1"), {"flag_values": np.array([0, 1], "i1"),
                                                "flag_meanings": "good bad"}),
     "soil": (("time", "depth"), [[1.0, 2.0], [3.0, 4.0]],
              {"standard_name": "soil_temperature", "units": "degC"})},
    {"time": ("time", months[:2], {"bounds": "bnds"}),
     "depth": ("depth", [5, 10], {"units": "cm", "positive": "down"})})
save("bounds", monthly, encoding={"time": {"units": "days since 2024-01-01"}})
heights = ("station", [2.0, 10.0], {"standard_name": "height", "units": "m"})
save("heights", array.isel(time=[0]).assign_coords(z=heights), False)
save("grid", xr.Dataset(
    {"x": (("time", "lat", "lon"), np.zeros((3, 2, 2)), AIR)},
    {"time": TIMES, "lat": [1.0, 2.0], "lon": [3.0, 4.0]}))
numbered = array.drop_vars("id").assign_coords(station=[0, 1])
save("numbered", numbered.assign_coords(label=("station", ["A", "B"])), False)
save("identified", numbered.assign_coords(station_id=("station", ["A", "B"])), False)
save("snapshot", array.isel(time=[0]).assign(x=array.x.isel(time=0, drop=True)), False)

# A long attribute among many makes HDF5 skip blocks of its heap.
notes = {**{f"note{i}": "n" * 40 for i in range(30)}, "long": "n" * 3000, "huge": "n" * 5000}
array.x.attrs = {**notes, **AIR}
save("described", array, False)

# A missing height, an undeclared NaT, and a variable without a fill value that ends early.
with netCDF4.Dataset("gaps4.nc", "w") as gaps:
    gaps.station_id = "A"
    gaps.createDimension("time", None)
    for label, dtype, fill, values, attributes in [
        ("time", "i8", None, [0, 1, 2, -2**63], {"units": "hours since 2024-05-01"}),
        ("z", "f4", None, [2, np.nan, 10], {"standard_name": "height", "units": "m"}),
        ("x", "f4", None, [1, 2, 3], {**AIR, "coordinates": "z"}),
        ("relative_humidity", "f4", False, [50], {"units": "%"}),
    ]:
        variable = gaps.createVariable(label, dtype, "time", fill_value=fill, chunksizes=[4])
        variable.setncatts(attributes)
        variable[:len(values)] = values
compress("gaps4.nc")
