"""Reads Parquet files and Arrow streams with pyarrow, polars and DuckDB, and compares every cell and type.

Usage: random_tables.py FOLDER

Beside each file lies NAME.json, a list of columns with their name, type and values. Times are microseconds, and
decimals are texts.
"""

import json
import sys
from decimal import Decimal
from pathlib import Path

import duckdb
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq

# In pyarrow, polars and DuckDB.
TYPES = {
    "TIME": (pa.timestamp("us", "UTC"), pl.Datetime("us", "UTC"), "TIMESTAMP WITH TIME ZONE"),
    "FLOAT": (pa.float32(), pl.Float32, "FLOAT"),
    "DOUBLE": (pa.float64(), pl.Float64, "DOUBLE"),
    "TEXT": (pa.string(), pl.String, "VARCHAR"),
    "DECIMAL": (pa.decimal128(38, 18), pl.Decimal(38, 18), "DECIMAL(38,18)"),
}
database = duckdb.connect(config={"autoinstall_known_extensions": False, "threads": 1})


def arrow_table(path):
    return pq.read_table(path) if path.suffix == ".parquet" else pa.ipc.open_stream(path).read_all()


def with_pyarrow(path):
    table = arrow_table(path)
    table.validate(full=True)
    for name, cells in zip(table.column_names, table.columns, strict=True):
        yield name, cells.type, (cells.cast(pa.int64()) if pa.types.is_timestamp(cells.type) else cells).to_pylist()


def with_polars(path):
    for cells in pl.read_parquet(path) if path.suffix == ".parquet" else pl.read_ipc_stream(path):
        yield cells.name, cells.dtype, (cells.cast(pl.Int64) if cells.dtype.is_temporal() else cells).to_list()


def with_duckdb(path):
    table = database.read_parquet(str(path)) if path.suffix == ".parquet" else database.from_arrow(arrow_table(path))
    for name, kind in zip(table.columns, map(str, table.types), strict=True):
        cell = f'epoch_us("{name}")' if kind.startswith("TIMESTAMP") else f'"{name}"'
        yield name, kind, [row[0] for row in table.select(cell).fetchall()]


def values(column):
    parse = Decimal if column["type"] == "DECIMAL" else lambda value: value
    return [None if value is None else parse(value) for value in column["values"]]


paths = sorted(path for path in Path(sys.argv[1]).iterdir() if path.suffix in (".parquet", ".arrow"))
for position, reader in enumerate([with_pyarrow, with_polars, with_duckdb]):
    for path in paths:
        columns = json.loads(path.with_suffix(".json").read_text(encoding="utf-8"))
        try:
            for column, (name, kind, cells) in zip(columns, reader(path), strict=True):
                assert (name, kind) == (column["name"], TYPES[column["type"]][position]), (name, kind)
                assert cells == values(column), name
        except Exception as error:
            error.add_note(f"{reader.__name__}: {path.name}")
            raise
    print(f"{reader.__name__}: {len(paths)} files")
