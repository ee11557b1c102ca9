#!/usr/bin/env bash
# Measures archive queries in Mesohub, DuckDB and ClickHouse on the same rows, checks that the answers agree, and writes
# bench/out/archive-DATA-xSCALE.md. Exits with 1 if they differ. Needs Node.js and npm.
# Environment: DATA (decade; or month), SCALE (1; or 10 times the rows), RUNS (7) of each query after the first and WARMUP (3) more,
# HEAP (2g) of the node, JAR: another jar of the product, CSV_LOAD (1 at scale 1; 0 skips Mesohub's load from one CSV file).
# Rows, stores and load times are cached in bench/out/archive/DATA-xSCALE: remove a system's folder there to load it again.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
jar=${JAR:-$PWD/target/mesohub.jar}
data=${DATA:-decade} scale=${SCALE:-1}
packages=$PWD/bench/out/archive/packages
work=$PWD/bench/out/archive/$data-x$scale
export RUNS=${RUNS:-7} WARMUP=${WARMUP:-3}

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
    find "$work/files" -type f -print0 | sort -z | xargs -0 cat | awk -f bench/archive/csv.awk >"$work/csv/$part.csv"
    [ "$parts" = 1 ] || gzip -1 "$work/csv/$part.csv"
    rm -r "$work/files"
  done
  sleep 45 # background maintenance starts after 30 idle seconds
  stop_node
  echo "$millis" >"$work/mesohub/files.ms"
}

load_csv() {
  local start
  rm -rf "$work/scratch"
  start_node "$work/scratch"
  start=$(now)
  mesohub put -q --strict --timeout 30m "$work/csv"/* >/dev/null
  echo $(($(now) - start)) >"$work/mesohub/load.ms"
  stop_node
  rm -r "$work/scratch"
}

[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
install_package @duckdb/node-api 2.0.0-r.1
install_package chdb 3.4.0
[ -f "$work/mesohub/files.ms" ] || load_files
if [ "${CSV_LOAD:-$((scale == 1))}" = 1 ] && [ ! -f "$work/mesohub/load.ms" ]; then
  load_csv
fi

rm -rf "$work/results"
for system in duckdb clickhouse; do
  [ -f "$work/$system/load.ms" ] || node bench/archive/measure.mjs load "$system" "$data" "$work" "$packages"
  node bench/archive/measure.mjs query "$system" "$data" "$work" "$packages"
done
start_node "$work/mesohub"
node bench/archive/measure.mjs query mesohub "$data" "$work" "$packages"
stop_node
node bench/archive/report.mjs "$data" "$work" | tee "bench/out/archive-$data-x$scale.md"
