# Reads a node with rerddap and compares every row with the file that was put.
# Rscript read_rerddap.R http://127.0.0.1:8080 rows.csv    (network,station,time,TMPF)
library(rerddap)
arguments <- commandArgs(trailingOnly = TRUE)
url <- paste0(arguments[1], "/erddap/")
source <- read.csv(arguments[2], colClasses = c(network = "character", station = "character"), na.strings = "")
key <- function(rows) paste(rows$network, rows$station, format(rows$time, "%Y-%m-%dT%H:%M:%SZ"))
source$time <- as.POSIXct(source$time, "UTC", "%Y-%m-%dT%H:%M:%SZ")
ids <- c("observations", paste0("network_", unique(source$network)))

stopifnot(
  version(url) == "ERDDAP_version=2.25",
  setequal(ed_datasets("tabledap", url)$Dataset.ID, c("allDatasets", ids)),
  setequal(tabledap("allDatasets", url = url)$datasetID, c("allDatasets", ids)),
  setequal(ed_search("weather", which = "tabledap", url = url)$info$dataset_id, ids),
  "observations" %in% ed_search_adv(standard_name = "air_temperature", url = url)$info$dataset_id
)
about <- info("observations", url = url)
stopifnot(attr(about, "type") == "tabledap")

fields <- c("network", "station", "time", "air_temperature")
for (rows in list(
  tabledap(about, url = url),
  tabledap(about, fields = fields, store = memory(), url = url),
  tabledap(about, fields = fields, fmt = "parquet", url = url)
)) {
  stopifnot(nrow(rows) == nrow(source), setequal(key(rows), key(source)))
  celsius <- (source$TMPF[match(key(rows), key(source))] - 32) / 1.8
  stopifnot(is.na(celsius) == is.na(rows$air_temperature), max(abs(celsius - rows$air_temperature), na.rm = TRUE) < 0.001)
}

own <- source[source$station == "KSLC", ]
latest <- tabledap(about, 'station="KSLC"', fields = fields, orderbymax = c("station", "time"), url = url)
hourly <- tabledap(about, 'station="KSLC"', 'orderByClosest("time,1hour")', fields = fields, url = url)
stopifnot(max(latest$time) == max(own$time), nrow(latest) == length(unique(own$network)))
stopifnot(nrow(hourly) == length(unique(round(own$time, "hours"))))
cat("rerddap:", nrow(source), "rows\n")
