"""Makes madis4.nc, a netCDF-4 file with the observations of NetcdfReaderTest.file, as the netCDF library writes them.

python3 madis4.py madis4.nc && gzip -9n madis4.nc    # Debian: python3-netcdf4
"""
import sys

import netCDF4
import numpy as np

F = 3.402823e38
rows = [("A1", "RAWS", 1119340800.0, 293.15, "V", (5, -32767)),
        ("A1", "MesoWest", 1119340860.5, F, "Z", (-32767, 2)),
        ("B 2", "RAWS", 1119340800.0, 1, "Z", (0, 0)),
        ("C3", "RAWS", 1e300, 1, "Z", (0, 0)),
        ("D4", "RAWS", 1119340800.0, -9999, "X", (0, 0)),
        ("E5", "RAWS", 1119340800.0, -9725.85, "X", (0, 0)),
        ("F6", "", 1119340800.0, 255.37222, "Q", (0, 0))]
file = netCDF4.Dataset(sys.argv[1], "w")
for name, size in (("recNum", None), ("id", 6), ("provider", 11), ("types", 2)):
    file.createDimension(name, size)
packed = dict(zlib=True, shuffle=True)
station = file.createVariable("stationId", "S1", ("recNum", "id"), chunksizes=(3, 4), **packed)
provider = file.createVariable("dataProvider", "S1", ("recNum", "provider"))
time = file.createVariable("observationTime", "f8", ("recNum",), chunksizes=(2,), fletcher32=True, **packed)
kelvin = file.createVariable("temperature", "f4", ("recNum",), fill_value=np.float32(F), chunksizes=(4,), **packed)
kelvin.units, kelvin.missing_value = "kelvin", np.float32(-9999)
flag = file.createVariable("temperatureDD", "S1", ("recNum",))
kind = file.createVariable("precipType", "i2", ("recNum", "types"), fill_value=-32767, endian="big")
# Written for the last record only, and for the first two: the others are to be absent.
humidity = file.createVariable("relHumidity", "f4", ("recNum",), chunksizes=(2,))
pressure = file.createVariable("stationPressure", "f4", ("recNum",), chunksizes=(2,))
for i, row in enumerate(rows):
    for variable, text, width in ((station, row[0], 6), (provider, row[1], 11)):
        variable[i] = np.array(list(text.ljust(width, "\0").encode()), "u1").view("S1")
    time[i], kelvin[i], flag[i], kind[i] = row[2], row[3], row[4].encode(), row[5]
humidity[6] = 50
pressure[0:2] = 85000
file.close()
