#!/usr/bin/env bash
# Prints the first and the best time of statistics of all stations, without the result cache. Needs curl.
#   bench/statistics.sh DATA   DATA is the data folder of a stopped node, such as bench/out/archive/NAME/mesohub/data; it is copied
# Environment: RUNS (10) of each query, PORT (a free one), JAR: another jar of the product.
set -euo pipefail
data=$(realpath "${1:?name the data folder of a stopped node}")
cd "$(dirname "${BASH_SOURCE[0]}")/.."
address=127.0.0.1:${PORT:-$(java bench/FreePort.java)}
work=$(mktemp -d)
cp -a "$data" "$work/data"
printf 'listen: %s\ndata: %s\ntuning:\n  warmUp: false\n' "$address" "$work/data" >"$work/node.yaml"
java -Xmx2g -jar "${JAR:-target/mesohub.jar}" serve --config "$work/node.yaml" >"$work/node.log" 2>&1 &
node=$!
trap 'kill "$node" || true; wait "$node" || true; rm -rf "$work"' EXIT
idle=0
while [ "$idle" -lt 5 ]; do
  kill -0 "$node" || { cat "$work/node.log" >&2; exit 1; }
  if curl -sf "http://$address/metrics" | grep -E '^mesohub_tiles_pending\S* 0(\.0)?$' >/dev/null; then idle=$((idle + 1)); else idle=0; fi
  sleep 1
done
echo $'| query | status | first, ms | best, ms |\n|---|---|---|---|'
for query in air_temperature\&{stat=mean\&every=month,every=day,stat=mean\&by=network,every=hour-of-day} 'wind&stat=rose&every=all'; do
  for _ in $(seq "${RUNS:-10}"); do
    curl -sS -o /dev/null -w '%{http_code} %{time_total}\n' -H 'cache-control: no-cache' "http://$address/stats.csv?var=$query"
  done | awk -v query="$query" 'NR == 1 { first = best = $2 } $2 < best { best = $2 } $1 > status { status = $1 }
    END { printf "| %s | %d | %.0f | %.0f |\n", query, status, first * 1000, best * 1000 }'
done
