#!/usr/bin/env bash
# Times queries with 10,000 flags and adjustments in the store against the same queries of raw values; writes bench/out/rules.md.
# Needs curl and a JDK. Environment: STATIONS (250), SECONDS_EACH (1.5): per query and case, JAR: another jar of the product.
#
# Limit: a block that a rule covers in part is decoded and adjusted, and its bounds no longer decide.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=$PWD/bench/out
work=$out/rules
jar=${JAR:-$PWD/target/mesohub.jar}
stations=${STATIONS:-250}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
rm -rf "$work"
mkdir -p "$work"
javac -J-XX:TieredStopAtLevel=1 -d "$work" bench/RuleTimes.java bench/FreePort.java
light() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$@"; }
port=$(light -cp "$work" FreePort)
export MESOHUB_NODE=127.0.0.1:$port
printf 'listen: %s\ndata: %s\ncache:\n  enabled: false\n' "$MESOHUB_NODE" "$work/data" >"$work/node.yaml"
java -Xmx1g -jar "$jar" serve --config "$work/node.yaml" >"$work/node.log" 2>&1 &
node=$!
trap 'kill "$node"; wait "$node" || true; rm -rf "$work"' EXIT
light -cp "$work" RuleTimes rows "$stations" >"$work/rows.csv"
until curl -sf -o /dev/null "http://$MESOHUB_NODE/health/ready"; do
  kill -0 "$node" || { cat "$work/node.log" >&2; exit 1; }
  sleep 0.1
done
light -jar "$jar" put -q "$work/rows.csv" >&2
light -jar "$jar" compact >/dev/null
light -cp "$work" RuleTimes "http://$MESOHUB_NODE" "$stations" "${SECONDS_EACH:-1.5}" "$work/data/tiles" | tee "$out/rules.md"
