#!/usr/bin/env bash
# bench/mesonet.sh [PUTS]: stations POST one row a request, each under its own source (default 1,000,000 puts). Samples the node along the
# way, times its restart after a kill and after a shutdown, and compares every stored value with those sent. Writes bench/out/mesonet.md.
# Needs curl and a JDK.
# Environment: STATIONS (300), SAMPLES (10), KEYS=1: send idempotency keys, HEAP (512m), JAR: another jar of the product, JVM: more options.
#
# Each station has its own connection, and sends its next minute as soon as the previous one is acknowledged. In the first tenth, the JIT
# compiler competes with the load. What grows with puts is bounded: the commit journal at 8 MiB, the origins of open chunks by the chunk
# cache, idempotency keys at one per 2 KiB of heap for 24 hours, and the log by snapshots.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=$PWD/bench/out
work=$out/mesonet
jar=${JAR:-$PWD/target/mesohub.jar}
puts=${1:-1000000} stations=${STATIONS:-300} samples=${SAMPLES:-10}
read -ra jvm <<<"-Xmx${HEAP:-512m} ${JVM:-}"
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
rm -rf "$work"
mkdir -p "$work"
javac -J-XX:TieredStopAtLevel=1 -d "$work" bench/Stations.java bench/FreePort.java
light() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$@"; }
port=$(light -cp "$work" FreePort)
export MESOHUB_NODE=127.0.0.1:$port
printf 'listen: %s\ndata: %s\n' "$MESOHUB_NODE" "$work/data" >"$work/node.yaml"
node=''
trap '[ -z "$node" ] || kill "$node"' EXIT

# Starts the node; sets $ready to the seconds until it serves.
start() {
  local begun=$EPOCHREALTIME
  java "${jvm[@]}" -jar "$jar" serve --config "$work/node.yaml" >>"$work/node.log" 2>&1 &
  node=$!
  until curl -sf -o /dev/null "http://$MESOHUB_NODE/health/ready"; do
    kill -0 "$node" || { node=''; cat "$work/node.log" >&2; exit 1; }
    sleep 0.1
  done
  ready=$(awk -v from="$begun" -v to="$EPOCHREALTIME" 'BEGIN { printf "%.1f", to - from }')
}
stop() {
  kill "-$1" "$node"
  wait "$node" 2>/dev/null || true
  node=''
}
mib() { awk '{ sum += $1 } END { printf "%.1f", sum / 1048576 }'; }
size() { find "$@" -ignore_readdir_race -type f -printf '%s\n' | mib; }
snapshot() { find "$work/data/raft" -ignore_readdir_race -regex '.*/snapshot\.[0-9_]*' -printf '%T@ %s\n' | sort -n | tail -n 1 | cut -d ' ' -f 2 | mib; }
cpu_ticks() { awk '{ print $14 + $15 }' "/proc/$node/stat"; }
report() { echo "$@" | tee -a "$out/mesonet.md"; }

start
: >"$out/mesonet.md"
report "| puts | puts/s | node CPU per put, ms | commits | live heap, MiB | last snapshot, MiB | log, MiB | folder, MiB |"
report "|---|---|---|---|---|---|---|---|"
sent=0
for sample in $(seq "$samples"); do
  upto=$((puts * sample / samples)) ticks=$(cpu_ticks)
  read -r seconds commits < <(light -cp "$work" Stations "$port" "$stations" "$sent" "$upto")
  speed=$(awk -v n=$((upto - sent)) -v s="$seconds" -v ticks=$(($(cpu_ticks) - ticks)) -v hz="$(getconf CLK_TCK)" \
    'BEGIN { printf "%.0f | %.2f", n / s, 1000 * ticks / hz / n }')
  jcmd "$node" GC.class_histogram >"$work/heap-$upto.txt"
  heap=$(awk '$1 == "Total" { print $3 }' "$work/heap-$upto.txt" | mib)
  report "| $upto | $speed | $commits | $heap | $(snapshot) | $(size "$work/data/raft" -name 'log_*') | $(size "$work/data") |"
  sent=$upto
done

report
report "An empty node started in $ready s."
stop KILL
start
report "Restart after a kill: $ready s."
# Numbers are compared by value, and the rows in any order.
plain() { awk -F, '{ printf "%s %s %s", $1, $2, $3; for (i = 4; i <= NF; i++) printf " %s", $i + 0; print "" }' | LC_ALL=C sort; }
light -cp "$work" Stations "$stations" "$puts" | plain >"$work/sent.txt"
columns=air_temperature,relative_humidity,wind_speed,wind_from_direction,surface_air_pressure
light -jar "$jar" get -f csv --var "$columns" | tail -n +2 | plain >"$work/stored.txt"
cmp "$work/sent.txt" "$work/stored.txt"
report "All $(wc -l <"$work/stored.txt") rows are stored with the values sent."
stop TERM
start
report "Restart after a shutdown: $ready s, from a snapshot of $(snapshot) MiB."
light -jar "$jar" compact >/dev/null
stop TERM
report "After compaction the folder has $(size "$work/data") MiB."
