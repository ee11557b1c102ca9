"""Compares a node's statistics with pandas, and its derived variables with MetPy.

check_statistics.py URL derived | URL files IEM_FILE MESOWEST_FILE
"""
import sys

import numpy as np
import pandas as pd

URL = sys.argv[1]


def same(name, got, expected, tolerance):
    assert np.isfinite(expected).sum() > 1, name
    np.testing.assert_allclose(got, expected, rtol=0, atol=tolerance, err_msg=name)


def stats(query, index):
    return pd.read_csv(f"{URL}/stats.csv?{query}", index_col=index, keep_default_na=False, na_values="NaN", dtype={"station": str})


def check_asos(path):
    rows = pd.read_csv(path, sep="\t", comment="#", na_values="M").drop_duplicates("valid", keep="last")
    rows.index = pd.to_datetime(rows.valid, utc=True)
    rows["day"] = rows.index.tz_convert("America/Denver").strftime("%Y-%m-%d")
    query = "station=VOHY&to=2015&zone=America/Denver&"
    got = stats(query + "var=tmpf&stat=min,max,mean,count,std,median,p10,cdd,max_time&min-coverage=0", "period")
    days = rows.dropna(subset="tmpf").groupby("day").tmpf
    assert list(got.index) == list(days.groups)
    for name in ("min", "max", "mean", "count", "std", "median"):
        same(name, got[name], days.agg(name), 1e-6)
    same("p10", got.p10, days.quantile(0.1), 1e-6)
    same("cdd", got.cdd, ((days.min() + days.max()) / 2 - 65).clip(lower=0), 1e-6)
    assert list(pd.to_datetime(got.max_time)) == list(days.idxmax())

    windy = rows[rows.sknt != 0].dropna(subset="drct")
    vectors = np.exp(1j * np.radians(windy.drct))
    table = pd.read_csv(
        f"{URL}/erddap/tabledap/observations.csv?time,wind_from_direction&station=%22VOHY%22&time%3C2015-01-01"
        "&orderByMean(%22time/1day%22)", skiprows=[1])
    for degrees, key in ((stats(query + "var=drct&stat=mean", "period")["mean"], windy.day), (table.wind_from_direction, windy.index.date)):
        turn = np.exp(1j * np.radians(degrees.dropna().values)) / vectors.groupby(key).sum().values
        same("direction", np.angle(turn, deg=True), np.zeros(len(turn)), 1e-5)


def check_snapshot(path):
    rows = pd.read_csv(path, sep=r"\s+", skiprows=3, keep_default_na=False, dtype=str)
    rows["TMPF"] = pd.to_numeric(rows.TMPF, errors="coerce")
    # KFSD has fused columns, which pandas cannot split.
    expected = rows[rows.TMPF.between(-139, 140) & (rows.STN != "KFSD")].groupby("STN").TMPF
    got = stats("var=TMPF&every=all&from=2018&stat=min,max,mean,count,std", "station").drop("KFSD").sort_index()
    assert list(got.index) == list(expected.groups)
    for name in ("min", "max", "mean", "count", "std"):
        same(name, got[name], expected.agg(name), 1e-6)


def check_derived():
    from metpy import calc
    from metpy.units import units

    table = pd.read_csv(f"{URL}/erddap/tabledap/network_air.csv?&.derive=true", skiprows=[1])

    def column(name, unit):
        return units.Quantity(table[name].values, unit)

    def check(name, expected, unit, tolerance):
        same(name, table[name], np.ma.filled(expected.m_as(unit), np.nan), tolerance)

    # Some rows observe one variable of each pair and some the other, so both directions are covered.
    temperature, humidity = column("air_temperature", "degC"), column("relative_humidity", "percent")
    altimeter, height = column("altimeter_setting", "Pa"), column("altitude", "m")
    speed, direction = column("wind_speed", "m/s"), column("wind_from_direction", "degree")
    dew_point = calc.dewpoint_from_relative_humidity(temperature, humidity)
    pressure = calc.altimeter_to_station_pressure(altimeter, height)
    check("dew_point_temperature", dew_point, "degC", 0.15)
    check("surface_air_pressure", pressure, "Pa", 10)
    check("air_pressure_at_mean_sea_level", calc.altimeter_to_sea_level_pressure(altimeter, height, temperature), "Pa", 10)
    # MetPy's wet bulb is the pseudo-adiabatic one, which is lower than a psychrometer's in dry air.
    check("wet_bulb_temperature", calc.wet_bulb_temperature(pressure, temperature, dew_point), "degC", 1)
    wet = column("wet_bulb_temperature", "degC")
    coefficient = units.Quantity(6.53e-4 * (1 + 0.000944 * wet.m), "1/K")
    inverse = calc.relative_humidity_wet_psychrometric(pressure, temperature, wet, psychrometer_coefficient=coefficient)
    check("relative_humidity", inverse, "percent", 1)
    check("heat_index_of_air_temperature", calc.heat_index(temperature, humidity), "degC", 0.1)
    check("wind_chill_of_air_temperature", calc.windchill(temperature, speed), "degC", 0.1)
    for name, component in zip(("eastward_wind", "northward_wind"), calc.wind_components(speed, direction)):
        check(name, component, "m/s", 0.01)
    assert list(table.wind_cardinal_direction) == list(calc.angle_to_direction(direction))


if sys.argv[2] == "derived":
    check_derived()
else:
    check_asos(sys.argv[3])
    check_snapshot(sys.argv[4])
print("equal")
