#!/usr/bin/env bash
# bench/overview.sh [amounts|counters]: times the overview of many stations with 5-minute rows, in a 1 GB heap, while their checks run.
#   Writes bench/out/overview.md. Environment: STATIONS (20000), HOURS (72).
# Needs curl and a JDK. JAR: another jar of the product.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
work=$PWD/bench/out/overview
jar=${JAR:-$PWD/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
rm -rf "$work"
mkdir -p "$work"
javac -J-XX:TieredStopAtLevel=1 -proc:none -d "$work" bench/OverviewTimes.java bench/FreePort.java

address=127.0.0.1:$(java -cp "$work" FreePort)
printf 'listen: %s\ndata: %s\n' "$address" "$work/data" >"$work/node.yaml"
java -Xmx1g -jar "$jar" serve --config "$work/node.yaml" >"$work/node.log" 2>&1 &
node=$!
trap 'kill "$node"' EXIT
until curl -sf -o /dev/null "http://$address/health/ready"; do
  kill -0 "$node" || { cat "$work/node.log" >&2; exit 1; }
  sleep 0.1
done
java -cp "$work" OverviewTimes "http://$address" "${STATIONS:-20000}" "${HOURS:-72}" "${1:-amounts}" | tee "$work.md"
