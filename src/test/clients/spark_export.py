"""Reads an export with Spark in local mode and compares it with the CSV of `mesohub get`.

Usage: spark_export.py DIR CSV MARKER
"""
import os
import pathlib
import sys

from pyspark.sql import SparkSession
from pyspark.sql import functions

folder, csv, marker = sys.argv[1:]
os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
os.environ["SPARK_LOCAL_HOSTNAME"] = "localhost"
spark = (
    SparkSession.builder.master("local[1]")
    .config("spark.driver.host", "127.0.0.1")
    .config("spark.driver.bindAddress", "127.0.0.1")
    .config("spark.ui.enabled", "false")
    .config("spark.sql.session.timeZone", "UTC")
    .config("spark.sql.shuffle.partitions", "1")
    .getOrCreate()
)
spark.sparkContext.setLogLevel("OFF")

exported = spark.read.parquet(folder)
text = spark.read.csv(csv, header=True, escape='"')
text = text.withColumn("month", functions.substring("time", 1, 7))
expected = text.select([text[f"`{field.name}`"].cast(field.dataType) for field in exported.schema])
assert exported.exceptAll(expected).isEmpty() and expected.exceptAll(exported).isEmpty()
print(f"equal: {exported.count()} rows")
selected = exported.where("month = '2018-05' AND station = 'S8' AND TMPF > 7")
print(f"S8: {selected.count()} rows")

path = pathlib.Path(folder, marker)
path.parent.mkdir()
path.write_text("This data set is incomplete.\n")
try:
    spark.read.parquet(folder).where("month = '2018-05'").count()
except Exception as failure:
    print("incomplete: refused" if "export-incomplete" in str(failure) else failure)
spark.stop()
