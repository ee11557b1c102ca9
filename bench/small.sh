#!/usr/bin/env bash
# Measures a small node: the 40-station sample, a heap of 256 MB, and a report a minute from each station, each on its own connection.
#   bench/small.sh [MINUTES]   1 to 1200, default 60; writes bench/out/small.md
# The clock starts as soon as the sample is loaded, so the first minutes include compaction, tiles and the warm-up.
# Needs Linux, curl and a JDK. Environment: PLAIN=1: java -jar instead of deploy/mesohub, JAR: another jar of the product,
# MESOHUB_JAVA: more options of the JVM, PORT (a free one), OUT (bench/out).
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export LC_ALL=C.UTF-8
minutes=${1:-60}
if ! [[ $minutes =~ ^[1-9][0-9]*$ ]] || ((minutes > 1200)); then
  echo "usage: bench/small.sh [MINUTES], from 1 to 1200" >&2
  exit 2
fi
out=${OUT:-$PWD/bench/out}
jar=${JAR:-$PWD/target/mesohub.jar}
[ -f "$jar" ] || mvn -q -Pfast package -DskipTests
mkdir -p "$out"
work=$(mktemp -d "$out/small.XXXXXX")
light() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$@"; }
export MESOHUB_NODE=127.0.0.1:${PORT:-$(light bench/FreePort.java)}
printf 'listen: %s\ndata: %s\n' "$MESOHUB_NODE" "$work/data" >"$work/node.yaml"
export MESOHUB_JAR=$jar MESOHUB_JAVA="-Xmx256m ${MESOHUB_JAVA:-}"
read -ra options <<<"$MESOHUB_JAVA"
launcher=(deploy/mesohub)
[ -z "${PLAIN:-}" ] || launcher=(java "${options[@]}" -jar "$jar")
"${launcher[@]}" serve --config "$work/node.yaml" >"$out/small.log" 2>&1 &
node=$!
trap 'kill "$node" && wait "$node" || true; rm -rf "$work"' EXIT

light -jar "$jar" generate --mesonet -q -o "$work/sample"
# One station is silent for the last two days of what is generated.
light -jar "$jar" generate --mesonet -q --interval 1 --days 4 --to "$(date -u -d '4 days' +%FT%H:%M:00Z)" -o "$work/live"
until curl -sf -o /dev/null "http://$MESOHUB_NODE/health/ready"; do
  kill -0 "$node" || { cat "$out/small.log" >&2; exit 1; }
  sleep 0.2
done
light -jar "$jar" put -q "$work/sample" >/dev/null

# Prints seconds, rows, CPU ticks, bytes written, RSS in KiB and threads.
sample() {
  echo "$EPOCHREALTIME $rows $(awk '{print $14 + $15}' "/proc/$node/stat")" \
    "$(awk '/^(write_bytes|VmRSS|Threads):/ {printf "%s ", $2}' "/proc/$node/io" "/proc/$node/status")"
}

rows=0
sample >"$work/samples"
start_ms=$(date +%s%3N)
{
  read -r header
  while ((rows < minutes * 40)) && read -r report; do
    curl -sS --fail-with-body -o "$work/response" -H 'content-type: text/csv' --data-binary "$header"$'\n'"$report"$'\n' \
      "http://$MESOHUB_NODE/observations" || { cat "$work/response" >&2; exit 1; }
    rows=$((rows + 1))
    wait_ms=$((start_ms + rows * 1500 - $(date +%s%3N)))
    ((wait_ms <= 0)) || sleep "${wait_ms}e-3"
    ((rows % 40)) || sample >>"$work/samples"
  done
} <"$work/live/weather-1min.csv"

awk -v hz="$(getconf CLK_TCK)" '
  function line(from, to,    i, sum, most) {
    for (i = from + 1; i <= to; i++) { sum += rss[i]; if (rss[i] > most) most = rss[i] }
    printf "| %d to %d | %.0f | %.0f | %.1f | %.1f | %d |\n", from, to, sum / (to - from), most,
      100 * (ticks[to] - ticks[from]) / hz / (time[to] - time[from]), (bytes[to] - bytes[from]) / 1000 / (rows[to] - rows[from]), threads[to]
  }
  { n = NR - 1; time[n] = $1; rows[n] = $2; ticks[n] = $3; bytes[n] = $4; rss[n] = $5 / 1024; threads[n] = $6 }
  END {
    print "| minutes | mean RSS, MiB | highest sample | % of a core | kB written per row | threads |\n|---|---|---|---|---|---|"
    step = int((n + 11) / 12)
    for (from = 0; n > 1 && from < n; from += step) line(from, from + step < n ? from + step : n)
    line(0, n)
    print "| target over an hour | 300 | | 3 | 20 | |"
  }' "$work/samples" | tee "$out/small.md"
