"""Makes providers3.nc and providers4.nc: invented MADIS records with a provider table, classic and netCDF-4.

python3 providers.py && gzip -9n providers?.nc    # Debian: python3-netcdf4
"""
import netCDF4
import numpy as np

# name, type, precipitation, radiation, uses subproviders
table = [("Local", "P", -1, 14, 0), ("Utc", "P", -2, 1, 0), ("Day", "P", -3, 8, 0), ("Unknown", "P", 0, 0, 0),
         ("Group", "P", 3, 9, 1), ("Member", "S", 1, 15, 0), ("Novel", "P", 20, 21, 0), ("Odd", "P", 30, -32767, 0)]
# provider, station type
records = [("Local", "Member"), ("Utc", ""), ("Day", ""), ("Unknown", ""), ("Group", "Member"), ("Group", "Other"),
           ("Novel", ""), ("Odd", ""), ("Unlisted", "")]


def texts(file, name, dimension, values, pad):
    variable = file.createVariable(name, "S1", (dimension, "name"))
    for i, text in enumerate(values):
        variable[i] = np.array(list(text.ljust(10, pad).ljust(11, "\0").encode()), "u1").view("S1")


for path, form in (("providers3.nc", "NETCDF3_CLASSIC"), ("providers4.nc", "NETCDF4")):
    file = netCDF4.Dataset(path, "w", format=form)
    for name, size in (("recNum", None), ("name", 11), ("maxPSTEntries", 12), ("padding", 20000)):
        file.createDimension(name, size)
    file.createVariable("inventory", "i2", ("padding",))[:] = 0
    file.createVariable("numPST", "i2")[...] = len(table)
    texts(file, "namePST", "maxPSTEntries", [entry[0] for entry in table], " ")
    file.createVariable("typePST", "S1", ("maxPSTEntries",))[:len(table)] = [entry[1].encode() for entry in table]
    for i in (1, 2, 3):
        codes = file.createVariable(f"code{i}PST", "i2", ("maxPSTEntries",), fill_value=-32767, zlib=True)
        codes[:len(table)] = [entry[i + 1] for entry in table]
    file["code1PST"].setncattr("value-1", "precipAccum period = 24 hr since local midnight")
    file["code1PST"].value20 = "precipAccum period = last 10 min"
    file["code1PST"].value30 = "precipAccum period = 24 hr since 7 local"
    file["code2PST"].value21 = "solarRadiation = direct 1 min"
    texts(file, "stationId", "recNum", [f"S{i}" for i in range(len(records))], "\0")
    texts(file, "dataProvider", "recNum", [record[0] for record in records], "\0")
    texts(file, "stationType", "recNum", [record[1] for record in records], "\0")
    file.createVariable("observationTime", "f8", ("recNum",))[:] = [1119340800.0] * len(records)
    for name, units, value in (("precipAccum", "mm", 2.5), ("solarRadiation", "watt/meter2", 300)):
        variable = file.createVariable(name, "f4", ("recNum",))
        variable.units, variable[:] = units, [value] * len(records)
    file.createVariable("precipAccumDD", "S1", ("recNum",))[0] = b"Q"
    file.close()
