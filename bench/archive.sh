#!/usr/bin/env bash
# Measures first and warm times of archive queries in Mesohub, DuckDB and ClickHouse on the same rows, checks that the responses agree,
# and writes bench/out/archive-NAME.md. Exits with 1 if they differ, or if archive/options.mjs lacks an option or route of the node.
# Needs Node.js and npm.
#   bench/archive.sh [FOLDER]   FOLDER holds yearly files of INMET's automatic stations; the default is the sample in the shared data
# Environment:
#   DATA (inmet); decade and month are generated       SCALE (1); 10 for ten times the rows
#   QUESTIONS: random ones, from SEED (1); by default one round, which has every option
#   WARMUP (2) runs of each after the first, and RUNS (5) timed ones; fewer of long ones
#   REUSE (0): 1 keeps the peers' results if their questions are unchanged
#   ONLY: files times just the loads from single files and from CSV; peers stops before Mesohub's queries; use times just the store in use
#   PORT of the node; by default a free one
#   HEAP (2g) of the node                              JAR: another jar of the product
#   PEERS (duckdb clickhouse)                          FILES (1 at scale 1): 0 skips the load from single files
#   USE (1): 0 skips the store in use and its crowd
#   LIVE (1): 0 skips the queries beside a feed        INDICES (1 at scale 1): 0 skips the climate indices
# Rows, stores and load times are cached in bench/out/archive/NAME: remove a system's folder there to load it again.
set -euo pipefail
folder=${1:+$(realpath "$1")}
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export MESOHUB_JAR=${JAR:-$PWD/target/mesohub.jar}
data=${DATA:-inmet} scale=${SCALE:-1}
read -ra peers <<<"${PEERS-duckdb clickhouse}"
name=$data${folder:+-$(basename "$folder")}-x$scale
packages=$PWD/bench/out/archive/packages
work=$PWD/bench/out/archive/$name
export RUNS=${RUNS:-5} WARMUP=${WARMUP:-2} QUESTIONS=${QUESTIONS:-} SEED=${SEED:-1} XDG_CACHE_HOME=$work/cache
IDLE_SECONDS=20

# Larger data sets are made in parts, which bounds the disk space of the text files.
parts=$scale options=()
case $data-$scale in
  inmet-1 | inmet-10) options=(--network INMET) ;;
  decade-1) days=3650 shape=(--stations 120 --networks 1 --interval 60) ;;
  decade-10) days=365 shape=(--stations 120 --networks 1 --interval 5) ;;
  month-1 | month-10) days=30 shape=() ;;
  *) echo "archive.sh: DATA=$data SCALE=$scale: DATA is inmet, decade or month, and SCALE is 1 or 10" >&2 && exit 2 ;;
esac

mesohub() { MESOHUB_JAVA=-Xmx1g deploy/mesohub "$@"; }
measure() { node bench/archive/measure.mjs "$1" "$2" "$data" "$work" "$packages"; }
size_of() { find "$1" -ignore_readdir_race -type f -printf '%s\n' | awk '{ sum += $1 } END { printf "%.0f\n", sum }'; }

# Runs a command, and writes its duration in milliseconds to a file.
timed() { # file, command
  local start file=$1
  shift
  start=$(date +%s%3N)
  "$@"
  echo $(($(date +%s%3N) - start)) >"$file"
}

server=''
start_node() { # folder
  printf 'data: "%s"\nlisten: %s\n' "$1/data" "$MESOHUB_NODE" >"$1/node.yaml"
  java -Xmx"${HEAP:-2g}" -jar "$MESOHUB_JAR" serve --config "$1/node.yaml" >"$1/node.log" 2>&1 &
  server=$!
  until curl -fso /dev/null "http://$MESOHUB_NODE/health/ready"; do
    kill -0 "$server" 2>/dev/null || { echo "archive.sh: the node did not start; see $1/node.log" >&2 && exit 1; }
    sleep 0.2
  done
}
stop_node() {
  [ -z "$server" ] || { kill "$server" && wait "$server"; } || true
  server=''
}
trap stop_node EXIT

install_package() { # name version
  [ -d "$packages/$1/node_modules/$1" ] ||
    npm install --prefix "$packages/$1" --ignore-scripts --no-audit --no-fund "$1@$2" >&2 ||
    echo "archive.sh: $1@$2 could not be installed; its column stays empty" >&2
}

# Lists the single files, separated by NUL: INMET's by station and year, generated ones by day.
list_files() {
  if [ "$data" = inmet ]; then
    find -L "${folder:-$work/files}" -type f -iname '*.csv' -printf '%f\t%p\0' | LC_ALL=C sort -z | cut -z -f2
  else
    find -L "$work/files" -type f -print0 | sort -z
  fi
}

# Makes the single files of a part, and converts them to the CSV file that all systems load.
make_part() { # number
  local csv=$work/csv.tmp/$1.csv
  if [ "$data" != inmet ]; then
    rm -rf "$work/files"
    mesohub generate -q "${shape[@]}" --days "$days" --from "$(date -u -d "2010-01-01 + $(($1 * days)) days" +%F)" --daily -o "$work/files"
    list_files | xargs -0 cat | awk -f bench/archive/csv.awk >"$csv"
  elif [ "$1" = 0 ]; then
    [ -n "$folder" ] || { mkdir -p "$work/files" && tar -xJf "${MESOHUB_SHARED_DATA:-../shared/data}"/inmet/*.tar.xz -C "$work/files"; }
    list_files | xargs -0 cat | LC_ALL=C awk -f bench/archive/inmet.awk >"$csv"
  else # the same values under other station ids
    LC_ALL=C sed "2,\$s/^/X$1/" "$work/csv.tmp/0.csv" >"$csv"
  fi
}

await_preparation() { measure settle mesohub; }

load_csv() {
  rm -rf "$work/mesohub" && mkdir "$work/mesohub"
  start_node "$work/mesohub"
  timed "$work/mesohub/load.ms" mesohub put -q --timeout 60m "${options[@]}" "$work/csv"/* >/dev/null
  timed "$work/mesohub/prepared.ms" await_preparation
  curl -fs -H 'content-type: application/json' -d '{}' "http://$MESOHUB_NODE/mesohub.v1.ObservationService/Status" >"$work/mesohub/status.json"
  stop_node
}

# The store may have been loaded by another build, whose derived files this one replaces.
prepare() {
  start_node "$work/mesohub"
  [ "$scale" = 1 ] || mesohub compact >/dev/null
  await_preparation
  measure facts mesohub
  stop_node
}

time_put() { # name of the result, files
  rm -rf "$work/scratch" && mkdir "$work/scratch"
  start_node "$work/scratch"
  timed "$work/$1.ms" mesohub put -q --timeout 60m "${options[@]}" "${@:2}" >/dev/null
  stop_node
  rm -r "$work/scratch"
}

load_files() {
  local files
  mapfile -d '' files < <(list_files)
  time_put csv "$work/csv"/*
  time_put files "${files[@]}"
}

# The median of five runs, after one that creates the launcher's class archive.
time_latest() {
  local run station
  station=$(node -p "require('$work/facts.json').lasting[0]")
  for run in 0 1 2 3 4 5; do
    timed "$work/results/latest-$run.ms" deploy/mesohub latest -q -s "$station" >/dev/null
  done
  sort -n "$work/results"/latest-[1-5].ms | sed -n 3p >"$work/results/latest.ms"
}

# The indices of one station with 30 hourly years, in a store of its own.
time_long_record() {
  mkdir "$work/scratch"
  start_node "$work/scratch"
  mesohub generate -q --mesonet --stations 1 --days 10958 --to 2021 -o "$work/scratch/climate"
  mesohub put -q "$work/scratch/climate"/*.csv >/dev/null
  await_preparation
  measure record mesohub
  stop_node
  rm -r "$work/scratch"
}

# Two years of 40 five-minute stations, in a store of their own.
time_use() {
  rm -rf "$work/scratch" && mkdir -p "$work/scratch"
  start_node "$work/scratch"
  mesohub generate -q --mesonet --interval 5 --days 730 -o "$work/scratch/rows"
  mesohub put -q --timeout 60m "$work/scratch/rows" >/dev/null
  await_preparation
  node bench/archive/in-use.mjs | tee bench/out/archive-use.md
  stop_node
  rm -r "$work/scratch"
}

[ -f "$MESOHUB_JAR" ] || mvn -q -Pfast package -DskipTests
MESOHUB_NODE=127.0.0.1:${PORT:-$(java bench/FreePort.java)}
export MESOHUB_NODE
if [ "${ONLY:-}" = use ]; then
  time_use
  exit
fi
install_package @duckdb/node-api 2.0.0-r.1
install_package chdb 3.4.0
if [ ! -d "$work/csv" ]; then
  mkdir -p "$work/csv.tmp"
  for ((part = 0; part < parts; part++)); do make_part "$part"; done
  mv "$work/csv.tmp" "$work/csv"
fi
if [ "${ONLY:-}" = files ]; then
  load_files
  echo "load from the files: $(cat "$work/files.ms") ms; from CSV: $(cat "$work/csv.ms") ms"
  exit
fi
[ "${FILES:-$((scale == 1))}" = 0 ] || [ -f "$work/files.ms" ] || load_files
[ -s "$work/mesohub/status.json" ] || load_csv
prepare

rm -rf "$work/results"/{mesohub*,*.ms,live.json,indices.json} "$work/scratch"
for system in "${peers[@]}"; do
  [ -f "$work/$system/load.ms" ] || measure load "$system"
  measure query "$system"
done
[ "${ONLY:-}" != peers ] || exit 0
cp -a "$work/mesohub" "$work/scratch" # the feed changes the store
timed "$work/results/start.ms" start_node "$work/scratch"
sleep "$IDLE_SECONDS"
measure query mesohub
size_of "$work/scratch/data" >"$work/results/mesohub.bytes"
time_latest
indices=${INDICES:-$((scale == 1))}
[ "$indices" = 0 ] || measure indices mesohub
[ "${LIVE:-1}" = 0 ] || measure live mesohub
stop_node
rm -r "$work/scratch"
[ "$indices" = 0 ] || time_long_record
[ "${USE:-1}" = 0 ] || time_use
node bench/archive/report.mjs "$data" "$work" "${peers[@]}" | tee "bench/out/archive-$name.md"
