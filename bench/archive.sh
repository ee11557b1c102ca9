#!/usr/bin/env bash
# Measures archive queries in Mesohub, DuckDB and ClickHouse on the same rows, checks that the answers agree, and writes
# bench/out/archive-DATA-xSCALE.md. Exits with 1 if they differ. Needs Node.js and npm.
# Environment: DATA (decade; or month), SCALE (1; or 10 times the rows), RUNS (7) of each query after the first and WARMUP (3) more,
# HEAP (2g) of the node, JAR: another jar of the product, CSV_LOAD (1 at scale 1; 0 skips Mesohub's loads from CSV files),
# PEERS (duckdb clickhouse; empty for Mesohub alone).
# Rows, stores and load times are cached in bench/out/archive/DATA-xSCALE: remove a system's folder there to load it again.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
jar=${JAR:-$PWD/target/mesohub.jar}
data=${DATA:-decade} scale=${SCALE:-1} peers=${PEERS-duckdb clickhouse}
packages=$PWD/bench/out/archive/packages
work=$PWD/bench/out/archive/$data-x$scale
[ -n "$peers" ] || work+=-alone
export RUNS=${RUNS:-7} WARMUP=${WARMUP:-3} SCALE=$scale

# Larger data sets are generated in parts, which bounds the disk space of the text files.
case $data-$scale in
  decade-1) parts=1 days=3650 shape=(--stations 120 --networks 1 --interval 60) ;;
  decade-10) parts=10 days=365 shape=(--stations 120 --networks 1 --interval 5) ;;
  month-1) parts=1 days=30 shape=() ;;
  month-10) parts=10 days=30 shape=() ;;
  *) echo "archive.sh: DATA=$data SCALE=$scale: DATA is decade or month, and SCALE is 1 or 10" >&2 && exit 2 ;;
esac

mesohub() { java -Xmx1g -jar "$jar" "$@"; }
now() { date +%s%3N; }

server=''
start_node() { # folder
  local port
  port=$(java bench/FreePort.java)
  export MESOHUB_NODE=127.0.0.1:$port
  mkdir -p "$1"
  printf 'data: "%s"\nlisten: %s\n' "$1/data" "$MESOHUB_NODE" >"$1/node.yaml"
  java -Xmx"${HEAP:-2g}" -jar "$jar" serve --config "$1/node.yaml" >"$1/node.log" 2>&1 &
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

# Maintenance starts after 30 idle seconds and can take minutes. It is over when a minute passes without progress.
await_maintenance() {
  local before=none counters=''
  until [ "$counters" = "$before" ]; do
    before=$counters
    sleep 60
    counters=$(curl -fs "http://$MESOHUB_NODE/metrics" | grep -E '^mesohub_maintenance_(compacted_days|collected_chunks)_total')
  done
}

# Puts the daily files, and converts them to the CSV files that the other systems load.
load_files() {
  local part start millis=0
  rm -rf "$work/mesohub" "$work/csv" "$work/files"
  mkdir -p "$work/csv"
  start_node "$work/mesohub"
  for ((part = 0; part < parts; part++)); do
    mesohub generate -q "${shape[@]}" --days "$days" --from "$(date -u -d "2010-01-01 + $((part * days)) days" +%F)" --daily -o "$work/files"
    start=$(now)
    mesohub put -q "$work/files"/* >/dev/null
    millis=$((millis + $(now) - start))
    if [ -n "$peers" ] || [ "$parts" = 1 ]; then
      find "$work/files" -type f -print0 | sort -z | xargs -0 cat | awk -f bench/archive/csv.awk >"$work/csv/$part.csv"
      [ "$parts" = 1 ] || gzip -1 "$work/csv/$part.csv"
    elif [ "$part" = 0 ]; then # only for the name of a station
      head -n 100 "$work/files"/20100101* | awk -f bench/archive/csv.awk >"$work/csv/0.csv"
    fi
    rm -r "$work/files"
  done
  await_maintenance
  stop_node
  echo "$millis" >"$work/mesohub/files.ms"
}

time_put() { # name, files
  local start name=$1
  shift
  rm -rf "$work/scratch"
  start_node "$work/scratch"
  start=$(now)
  mesohub put -q --strict --timeout 30m "$@" >/dev/null
  echo $(($(now) - start)) >"$work/mesohub/$name.ms"
  stop_node
  rm -r "$work/scratch"
}

load_csv() {
  time_put load "$work/csv"/*
  [ "$data-$scale" = decade-1 ] || return 0
  mkdir -p "$work/stations"
  awk -F, -v folder="$work/stations" 'NR == 1 { header = $0; next }
    { file = folder "/" $1 ".csv"; if (!seen[$1]++) print header >file; print >file }' "$work/csv/0.csv"
  time_put stations "$work/stations"/*
  rm -r "$work/stations"
}

idle_heap_kib() {
  sleep 75 # caches expire after a minute
  jcmd "$server" GC.run >/dev/null
  jcmd "$server" GC.heap_info | sed -n 's/.*heap .*used \([0-9]*\)K.*/\1/p'
}

[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
install_package @duckdb/node-api 2.0.0-r.1
install_package chdb 3.4.0
[ -f "$work/mesohub/files.ms" ] || load_files
if [ "${CSV_LOAD:-$((scale == 1))}" = 1 ] && [ ! -f "$work/mesohub/load.ms" ]; then
  load_csv
fi

rm -rf "$work/results" "$work/mesohub/data/tiles"
for system in $peers; do
  [ -f "$work/$system/load.ms" ] || node bench/archive/measure.mjs load "$system" "$data" "$work" "$packages"
  node bench/archive/measure.mjs query "$system" "$data" "$work" "$packages"
done
started=$(now)
start_node "$work/mesohub"
echo $(($(now) - started)) >"$work/mesohub/start.ms"
node bench/archive/measure.mjs query mesohub "$data" "$work" "$packages"
idle_heap_kib >"$work/mesohub/heap.kib"
stop_node
node bench/archive/report.mjs "$data" "$work" | tee "bench/out/archive-$data-x$scale.md"
