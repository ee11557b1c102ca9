#!/usr/bin/env bash
# bench/overview.sh [amounts|counters|mesonet]: times the overview of many stations over HTTP, in a 1 GB heap, while their checks run.
#   amounts and counters name the kind of rain in invented 5-minute rows; mesonet is two days of 'generate --mesonet', mostly hourly.
#   Writes bench/out/overview-KIND.md. Environment: STATIONS (20000), HOURS of 5-minute rows (24), PAUSE in seconds (40).
# Needs curl and a JDK. JAR: another jar of the product.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
kind=${1:-amounts}
stations=${STATIONS:-20000}
pause=${PAUSE:-40}
case $kind in
  amounts | counters | mesonet) ;;
  *) echo "usage: bench/overview.sh [amounts|counters|mesonet]" >&2; exit 2 ;;
esac
work=$PWD/bench/out/overview
jar=${JAR:-$PWD/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
rm -rf "$work"
mkdir -p "$work"
javac -J-XX:TieredStopAtLevel=1 -proc:none -d "$work" bench/OverviewTimes.java bench/FreePort.java
address=127.0.0.1:$(java -cp "$work" FreePort)
printf 'listen: %s\ndata: %s\n' "$address" "$work/data" >"$work/node.yaml"

start() {
  java -Xmx1g -jar "$jar" serve --config "$work/node.yaml" >>"$work/node.log" 2>&1 &
  node=$!
  until curl -sf -o /dev/null "http://$address/health/ready"; do
    kill -0 "$node" || { cat "$work/node.log" >&2; exit 1; }
    sleep 0.1
  done
}

stop() {
  kill "$node"
  wait "$node" || true
}

# Prints the table row of a single request.
once() {
  local seconds
  seconds=$(curl -sSf -o /dev/null -w '%{time_total}' "http://$address/overview.csv")
  printf '| %s | %.2f | |\n' "$1" "$seconds"
}

if [ "$kind" = mesonet ]; then
  java -jar "$jar" generate --mesonet --stations "$stations" --days 2 --output "$work/files" >&2
fi
trap stop EXIT
start
if [ "$kind" = mesonet ]; then
  for file in "$work"/files/*.csv; do
    curl -sSf -o /dev/null -H 'content-type: text/csv' -T "$file" "http://$address/observations"
  done
fi
java -cp "$work" OverviewTimes "http://$address" "$stations" "${HOURS:-24}" "$kind" | tee "$work-$kind.md"
stop
start
sleep "$pause"
once "first, $pause s after a restart" | tee -a "$work-$kind.md"
